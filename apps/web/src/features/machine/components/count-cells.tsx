import { cx } from "@/lib/cx.ts";
import { formatKnownCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";
import { Td, Th } from "@/ui/table.tsx";
import type { Machine, StateRow } from "../state-rows.ts";

/** The column headers for {@link CountCells}. */
export function CountHeads() {
  return (
    <>
      <Th end>In flight</Th>
      <Th end>Dead letters</Th>
    </>
  );
}

/** Active instances and open dead letters, each linked to its instances. */
export function CountCells(props: {
  readonly counts: Pick<StateRow, "active" | "letters">;
  readonly atLeast: Machine["isLowerBound"];
  /** The instance list's filter for this row. */
  readonly filter: Readonly<Record<string, string | undefined>>;
}) {
  const { counts, atLeast, filter } = props;
  const cells = [
    { name: "active", count: counts.active, isBound: false, query: { status: "active" } },
    {
      name: "letters",
      count: counts.letters,
      isBound: atLeast.letters,
      query: { attention: "letters" },
    },
  ];
  return cells.map(({ name, count, isBound, query }) => (
    <Td
      key={name}
      end
      className={cx(count === 0 ? "text-ink-3" : name === "letters" && "font-strong text-red")}
    >
      {count > 0 ? (
        <Link
          href={paths.instances({ ...filter, ...query })}
          className="underline decoration-line-control underline-offset-2"
        >
          {formatKnownCount(count, isBound)}
        </Link>
      ) : (
        formatKnownCount(count, isBound)
      )}
    </Td>
  ));
}
