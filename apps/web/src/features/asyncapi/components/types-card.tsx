import { useQuery } from "@tanstack/react-query";
import { cx } from "@/lib/cx.ts";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useGeneratedTypes } from "@/trpc/use-generated-types.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { FilterInput } from "@/ui/filter-input.tsx";
import { Link } from "@/ui/link.tsx";
import { GeneratedFold } from "./generated-fold.tsx";
import { DottedName } from "./operations-card.tsx";

/** The searchable list of all event types. */
export function TypesCard({ current }: { readonly current: string }) {
  const trpc = useTRPC();
  const url = useUrlParams();
  const text = url.get("q") ?? "";
  const query = useQuery(trpc.asyncapi.types.queryOptions());
  const isWanted = (type: string) => type.toLowerCase().includes(text.trim().toLowerCase());
  const generated = useGeneratedTypes();
  const isFolded = (type: string) => text === "" && generated?.includes(type) === true;
  const itemOf = (type: string) => (
    <li key={type} ref={type === current ? revealInList : undefined}>
      <Link
        href={paths.eventType(type, { q: text })}
        aria-current={type === current ? "page" : undefined}
        className={cx(
          "mono block px-3.5 py-1 text-12 wrap-anywhere hover:bg-surface-2",
          type === current && "bg-surface-2 shadow-[inset_2px_0_0_var(--ink)]",
        )}
      >
        <DottedName name={type} />
      </Link>
    </li>
  );
  return (
    <Card
      label="Event types"
      className="flex min-h-0 flex-col overflow-hidden max-narrow:order-last"
    >
      <CardHeader title="Event types" sub={query.data && formatCount(query.data.length)} />
      <FilterInput
        value={text}
        onChange={(q) => url.set({ q })}
        label="Search event types"
        placeholder="Search event types…"
        className="mx-3.5 mt-2.5 mb-1.5 flex-none"
      />
      <QueryView query={query} what="the event types" consequence="There may be others." rows={8}>
        {(types) => (
          <ul className="min-h-0 flex-1 overflow-y-auto pb-2 max-wide:max-h-120">
            {types.filter((type) => isWanted(type) && !isFolded(type)).map(itemOf)}
            <GeneratedFold isOpen={isFolded(current)}>
              {types.filter(isFolded).map(itemOf)}
            </GeneratedFold>
          </ul>
        )}
      </QueryView>
    </Card>
  );
}

/** Scrolls only the list. `scrollIntoView` would also move a narrow page away from its message. */
function revealInList(item: HTMLLIElement | null): void {
  const list = item?.closest<HTMLElement>("ul.overflow-y-auto");
  if (item && list) list.scrollTop = item.offsetTop - list.offsetTop - list.clientHeight / 2;
}
