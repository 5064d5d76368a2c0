import { workLabel } from "@sagascope/core/internal/sagas";
import { paths } from "@/lib/paths.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Link } from "@/ui/link.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import {
  failedAgainLabel,
  letterMachineLabel,
  resolutionLabel,
  splitTitle,
} from "../letter-format.ts";
import type { Chosen } from "../use-chosen.ts";
import { currentSend, SendChip } from "./send-status.tsx";

/** Hides the machine column beside the preview, which already names the machine, to leave room for the error. */
const MACHINE_HIDDEN = "max-narrow:hidden wide:max-huge:hidden";

export type LetterRow = RouterOutputs["deadLetters"]["list"]["rows"][number];

/**
 * The table of dead letters. Clicking a row previews the dead letter, the row's checkbox selects it for bulk actions,
 * and the subject links to its page.
 */
export function LetterTable(props: {
  readonly rows: readonly LetterRow[];
  readonly rowProps: (id: string) => { readonly "data-row": string; readonly selected: boolean };
  readonly onSelect: (id: string) => void;
  /** The rows selected for bulk actions. Undefined if the user is not allowed any bulk action. */
  readonly chosen: Chosen | undefined;
}) {
  const { rows, rowProps, onSelect, chosen } = props;
  const ids = rows.map(({ id }) => id);
  return (
    <div className="min-h-0 flex-1 overflow-auto">
      <Table caption="Dead letters">
        <TableHead sticky>
          {chosen && (
            <Th className="w-8">
              <Checkbox
                label="Select all dead letters on this page"
                hideLabel
                className="align-middle"
                checked={ids.every(chosen.has)}
                onChange={() => chosen.togglePage(ids)}
              />
            </Th>
          )}
          <Th>Subject</Th>
          <Th>Error and type</Th>
          <Th className={MACHINE_HIDDEN}>Machine</Th>
          <Th end>Captured</Th>
        </TableHead>
        <tbody>
          {rows.map((row) => (
            <Tr key={row.id} {...rowProps(row.id)} onClick={() => onSelect(row.id)}>
              {chosen && (
                <Td onClick={(event) => event.stopPropagation()}>
                  <Checkbox
                    label={`Select ${row.subject}, ${workLabel(row.eventType)}`}
                    hideLabel
                    className="align-middle"
                    checked={chosen.has(row.id)}
                    onChange={() => chosen.toggle(row.id)}
                  />
                </Td>
              )}
              <LetterCells row={row} />
            </Tr>
          ))}
        </tbody>
      </Table>
    </div>
  );
}

function LetterCells({ row }: { readonly row: LetterRow }) {
  const send = currentSend(row);
  const type = workLabel(row.eventType);
  return (
    <>
      <Td title={row.subject}>
        <Link
          href={paths.deadLetter(row.id)}
          className="mono line-clamp-2 w-max max-w-40 font-strong break-all whitespace-normal hover:underline max-narrow:line-clamp-3 max-narrow:max-w-24"
        >
          {row.subject || "(no subject)"}
        </Link>
      </Td>
      <Td className="w-full max-w-0 py-1">
        <span className="line-clamp-3 whitespace-normal wrap-anywhere" title={row.causeTitle}>
          {splitTitle(row.causeTitle).text}
        </span>
        <span className="flex flex-wrap items-center justify-between gap-x-1.5">
          <span className="mono truncate text-ink-3" title={type}>
            {type}
          </span>
          <span className="flex min-w-0 flex-wrap gap-x-1.5 overflow-hidden empty:hidden max-narrow:hidden">
            {send && <SendChip send={send} />}
            {row.occurrences > 1 && send && <Chip>{row.occurrences} failures</Chip>}
            {row.occurrences > 1 && !send && (
              <Chip glyph="replay" className="text-amber">
                {failedAgainLabel(row)}
              </Chip>
            )}
            {row.resolvedAt && !send && (
              <Chip glyph="check">resolved {resolutionLabel(row.resolution)}</Chip>
            )}
          </span>
        </span>
      </Td>
      <Td
        className={`max-w-28 truncate text-ink-2 ${MACHINE_HIDDEN}`}
        title={letterMachineLabel(row)}
      >
        {letterMachineLabel(row)}
      </Td>
      <Td end className="text-ink-3">
        <Time at={row.capturedAt} />
      </Td>
    </>
  );
}
