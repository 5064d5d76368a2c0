import { awaitedServiceText, retriedName } from "@sagascope/core/internal/status";
import type { ReactNode } from "react";
import { cx } from "@/lib/cx.ts";
import { fieldValuesText } from "@/lib/field-values-text.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useRowKeys } from "@/lib/keys/use-row-keys.ts";
import { paths } from "@/lib/paths.ts";
import { useRestoreListPosition } from "@/lib/use-restore-list-position.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Link } from "@/ui/link.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Countdown, Time } from "@/ui/time.tsx";
import { COLUMNS, type ColumnId, isHiddenWhenNarrow } from "../columns.ts";
import { type ChosenInstance, nameOf } from "../compare-choice.ts";

const NARROW_HIDDEN = "max-drawer:hidden";
/** For text of any length, which gets a share of the width that the other columns leave. */
const FLEXIBLE = "max-w-0 min-w-32 truncate";

/** If a subject is longer than this, as a child saga's may be, the subject column gets a flexible width and wraps. */
const SUBJECT_LENGTH_MAX = 20;

type Row = RouterOutputs["instances"]["list"]["rows"][number];

/** The table of instances. Each row links to its instance and has a checkbox to select it. */
export function InstanceTable(props: {
  readonly rows: readonly Row[];
  readonly columns: readonly ColumnId[];
  readonly chosen: readonly ChosenInstance[];
  readonly onToggle: (row: ChosenInstance) => void;
}) {
  const { rows, columns, chosen, onToggle } = props;
  const { current, rowProps, select } = useRowKeys(
    rows.map((row) => ({ id: nameOf(row), href: paths.instance(row.machineId, row.subject) })),
  );
  const marked = rows.find((row) => nameOf(row) === current);
  useKeys(
    marked
      ? [{ keys: "x", label: "select the row", group: "Lists", run: () => onToggle(marked) }]
      : [],
  );
  const chosenNames = new Set(chosen.map(nameOf));
  const list = useRestoreListPosition(current, select);
  const hasFields = rows.some(({ fields }) => fields.length > 0);
  const hasLongSubject = rows.some(({ subject }) => subject.length > SUBJECT_LENGTH_MAX);
  const shown = COLUMNS.filter(({ id }) => columns.includes(id) && (id !== "fields" || hasFields));
  return (
    <div ref={list} className="min-h-0 flex-1 overflow-auto">
      <Table caption="Instances">
        <TableHead sticky>
          <Th className="w-8 pr-0!">
            <span className="sr-only">Selected</span>
          </Th>
          <Th>Subject</Th>
          {shown.map((column) => (
            <Th
              key={column.id}
              end={"end" in column}
              className={isHiddenWhenNarrow(column.id, columns) ? NARROW_HIDDEN : undefined}
            >
              {column.label}
            </Th>
          ))}
        </TableHead>
        <tbody>
          {rows.map((row) => (
            <Tr key={nameOf(row)} {...rowProps(nameOf(row))}>
              <Td className="pr-0!">
                <Checkbox
                  label={`Select ${row.subject}, ${row.machineId}`}
                  hideLabel
                  className="z-1 align-middle" // the checkbox is stacked above the link, which covers the whole row
                  checked={chosenNames.has(nameOf(row))}
                  onChange={() => onToggle(row)}
                />
              </Td>
              <Td
                className={
                  hasLongSubject ? "w-1/3 max-w-0 min-w-40 whitespace-normal! break-all" : undefined
                }
              >
                <Link
                  href={paths.instance(row.machineId, row.subject)}
                  title={row.subject}
                  className="mono font-strong after:absolute after:inset-0"
                >
                  <span className="line-clamp-2 leading-[15px]">{row.subject}</span>
                </Link>
              </Td>
              {shown.map(({ id }) => (
                <InstanceCell
                  key={id}
                  id={id}
                  row={row}
                  className={isHiddenWhenNarrow(id, columns) ? NARROW_HIDDEN : undefined}
                />
              ))}
            </Tr>
          ))}
        </tbody>
      </Table>
    </div>
  );
}

function lettersText({ openLetters, childLetters = 0 }: Row): string {
  const own = formatPlural(openLetters, "dead letter");
  if (childLetters === 0) return openLetters > 0 ? own : "";
  const below = `${formatCount(childLetters)} in ${childLetters === 1 ? "a child saga" : "child sagas"}`;
  return openLetters > 0 ? `${own}, and ${below}` : below;
}

function InstanceCell(props: {
  readonly id: ColumnId;
  readonly row: Row;
  readonly className: string | undefined;
}): ReactNode {
  const { id, row, className } = props;
  const { attention, stateLabels, retries } = row;
  const retried = retries
    ?.map((one) =>
      one.waitingFor
        ? `${retriedName(one)} waits for ${awaitedServiceText(one.waitingFor)}`
        : `${retriedName(one)} failed (${one.error}), ${one.isExhausted ? "no attempt left" : `attempt ${one.attempt} ${one.nextAt ? "is next" : "is running"}`}`,
    )
    .join("; ");
  switch (id) {
    case "fields":
      return (
        <Td
          className={cx(FLEXIBLE, "w-1/5", className)}
          title={row.fields.map((one) => `${one.field}: ${fieldValuesText(one)}`).join("\n")}
        >
          {row.fields.map(fieldValuesText).join(" · ")}
        </Td>
      );
    case "machine":
      return (
        <Td>
          {row.machineId} <span className="text-ink-3">{versionSuffix(row.version).trim()}</span>
        </Td>
      );
    case "is":
      return (
        <Td>
          <StatusBadge of={row} />
        </Td>
      );
    case "state":
      if (retried)
        return (
          <Td className={cx(FLEXIBLE, "w-2/5")} title={retried}>
            {retried}
          </Td>
        );
      return (
        <Td className={cx(FLEXIBLE, "mono w-2/5")} title={stateLabels.join(", ")}>
          {stateLabels.join(", ")}
        </Td>
      );
    case "step":
      return (
        <Td end className="text-ink-2">
          {row.revision}
        </Td>
      );
    case "due":
      return (
        <Td className={attention?.kind === "overdue" ? "text-amber" : "text-teal"}>
          {row.nextDueAt && <Countdown dueAt={row.nextDueAt} />}
        </Td>
      );
    case "letters":
      return (
        <Td
          className={cx("text-red", row.childLetters ? "min-w-32 whitespace-normal!" : undefined)}
        >
          {lettersText(row)}
        </Td>
      );
    case "started":
    case "updated":
      return (
        <Td end className="text-ink-2">
          <Time at={id === "started" ? row.startedAt : row.updatedAt} />
        </Td>
      );
    case "took":
      return (
        <Td end className={cx("text-ink-2", className)}>
          {row.finishedAt && formatDuration(+row.finishedAt - +(row.acceptedAt ?? row.startedAt))}
        </Td>
      );
    case "correlation":
      return (
        <Td className="mono max-w-60 truncate text-ink-2" title={row.correlationId}>
          {row.correlationId}
        </Td>
      );
  }
}
