import type { PathLevel } from "@sagascope/core/internal";
import { stepText } from "@sagascope/core/internal/words";
import { useQuery } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { JsonInline } from "@/ui/json-view.tsx";

/** An item's data stays the same for as long as its step runs. */
const STALE_MS = 30_000;

/** The masked data of each `forEach` item on a path, such as the seller and amount of `transfer[1]`. */
export function ItemData(props: {
  readonly path: readonly PathLevel[];
  /** The idempotency key of the last level. After a restart, the same index can be another item. */
  readonly stepKey?: string | undefined;
  readonly isLabelled?: boolean;
}) {
  const { path, stepKey, isLabelled } = props;
  return path.map(
    (level, depth) =>
      level.item !== undefined && (
        <Item
          key={level.subject}
          level={level}
          stepKey={depth === path.length - 1 ? stepKey : undefined}
          isLabelled={isLabelled}
        />
      ),
  );
}

function Item(props: { readonly level: PathLevel } & Omit<Parameters<typeof ItemData>[0], "path">) {
  const { machineId, subject, step = "", item } = props.level;
  const { data } = useQuery(
    useTRPC().instances.sagaStep.queryOptions(
      { machineId, subject, step, item },
      { staleTime: STALE_MS },
    ),
  );
  const entries = data?.entries ?? [];
  const entry =
    entries.find(({ key }) => key === props.stepKey) ??
    entries.find(({ isSuperseded }) => !isSuperseded);
  if (entry?.input === undefined) return null;
  return (
    <span className="line-clamp-3 min-w-0 wrap-anywhere *:whitespace-normal!">
      {props.isLabelled && <span className="text-ink-2">{stepText(props.level)} is </span>}
      <JsonInline value={entry.input} />
    </span>
  );
}
