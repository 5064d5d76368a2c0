import type { LedgerEntry } from "@sagascope/core";
import { entryLabel } from "@sagascope/core/internal/words";
import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";

/** Opens the dialog that records a ledger entry as undone by hand, on the page of the saga that has the entry. */
export function RecordLink(props: {
  readonly machineId: string;
  readonly subject: string;
  readonly entry: Pick<LedgerEntry, "step" | "item" | "key">;
}) {
  const { machineId, subject, entry } = props;
  return (
    <Link
      href={paths.instance(machineId, subject, { act: "record", entry: entry.key ?? entry.step })}
      aria-label={`Record as undone by hand: ${entryLabel(entry)}`}
      className="link"
    >
      Record as undone by hand…
    </Link>
  );
}
