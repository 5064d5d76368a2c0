import type { UseQueryResult } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { TargetButtons } from "@/components/services/service-buttons.tsx";
import { formatAge } from "@/lib/format-duration.ts";
import { formatCount } from "@/lib/format-number.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { useNow } from "@/lib/use-now.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Time } from "@/ui/time.tsx";
import type { AttentionItem } from "../attention-item.ts";
import type { Row } from "../list-rows.ts";
import type { Situation } from "../overview.ts";
import { IncidentRow } from "./incident-row.tsx";
import { JobLine } from "./job-line.tsx";
import { OrderLinks } from "./order-links.tsx";

interface IncidentListProps {
  readonly query: UseQueryResult<Situation, unknown>;
  readonly rowsOf: (situation: Situation) => readonly Row[];
  /** How many rows are shown at first. */
  readonly shownMax: number;
  /** The row that a notification's link opens. */
  readonly linkedId?: string | undefined;
  /** Wraps the rows, which are undefined if there are none. */
  readonly children: (rows: ReactNode | undefined) => ReactNode;
}

/** Rows of which one can be open. They keep their places while one is, so that a repair's result stays in view. */
export function IncidentList({ query, rowsOf, shownMax, linkedId, children }: IncidentListProps) {
  const [openId, setOpenId] = useState(linkedId);
  const [showsAll, setShowsAll] = useState(false);
  const { rows, hold } = useHeldList(query, {
    rowsOf,
    idOf: ({ id }) => id,
    hasMore: () => false,
    isSelected: (id) => id === openId,
  });
  const shown = rows.filter(
    ({ id, isPinned }, at) => showsAll || isPinned || at < shownMax || id === openId,
  );
  if (rows.length === 0) return children(undefined);
  return children(
    <HeldList hold={hold}>
      <ul>
        {shown.map((row) =>
          "incident" in row ? (
            <IncidentRow
              key={row.id}
              incident={row.incident}
              jobs={query.data?.jobs ?? []}
              isOver={hold.removedIds.has(row.id)}
              isOpen={row.id === openId}
              isLinked={row.id === linkedId}
              onToggle={(isOpen) => setOpenId(isOpen ? row.id : undefined)}
            />
          ) : (
            <li key={row.id} className="border-line px-3.5 py-2.5 not-last:border-b">
              {"job" in row ? <JobLine job={row.job} namesCause /> : <Item item={row.item} />}
            </li>
          ),
        )}
      </ul>
      {shown.length < rows.length && (
        <div className="border-t border-line px-2 py-1">
          <Button kind="ghost" size="sm" onClick={() => setShowsAll(true)}>
            Show {formatCount(rows.length - shown.length)} more
          </Button>
        </div>
      )}
    </HeldList>,
  );
}

function TimeLeft({ until }: { readonly until: Date }) {
  const now = useNow();
  return now ? formatAge(Math.max(1_000, until.getTime() - now.getTime())) : "…";
}

function Item({
  item: { key, state, what, detail, orders = [], next, error, service, since, action },
}: {
  readonly item: AttentionItem;
}) {
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
      <div className="flex min-w-0 flex-[1_1_20rem] gap-3">
        <StateGlyph state={state} size="md" decorative className="mt-1 flex-none" />
        <p data-row={key} className="min-w-0 text-14 leading-6 wrap-anywhere">
          <b className="font-strong">{what}</b> <span className="text-ink-2">{detail}</span>
          {next && (
            <span className="text-ink-2">
              {" "}
              · {next.label} in <TimeLeft until={next.at} />
            </span>
          )}
          <OrderLinks orders={orders} />
          {since && (
            <span className="text-12 text-ink-2">
              <span className="px-1.5">·</span>since <Time at={since} />
            </span>
          )}
          {error && <span className="line-clamp-2 text-12 text-ink-2">{error}</span>}
        </p>
      </div>
      <div className="flex flex-wrap gap-1.5 empty:hidden max-narrow:ml-7">
        {service && <TargetButtons {...service} />}
        {action && (
          <ButtonLink href={action.href} size={service ? "sm" : "md"}>
            {action.label}
          </ButtonLink>
        )}
      </div>
    </div>
  );
}
