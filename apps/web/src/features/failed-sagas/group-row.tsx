import { failedWhere } from "@/lib/failure-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { type Ended, type FailureGroup, filterOfGroup } from "./failure-group.ts";

export function GroupRow(props: {
  readonly group: FailureGroup;
  readonly ended: Ended | undefined;
  /** Undefined if the user lacks the `operate` permission. */
  readonly onRestart: (() => void) | undefined;
}) {
  const { group, ended, onRestart } = props;
  const { machineId, subject, title, error } = group;
  const isIncomplete = group.reason === "compensation";
  return (
    <li
      data-row={group.fingerprint}
      className="flex flex-wrap items-center gap-x-4 gap-y-2 border-b border-line px-3.5 py-3"
    >
      <div className="grid min-w-0 flex-[1_1_22rem] gap-1 wrap-anywhere">
        <div className="flex flex-wrap items-center gap-2">
          <h2 className="text-14 font-strong">{title}</h2>
          {group.hasRisen && (
            <ToneChip tone="red" glyph="alert" title="Its share rose within the last hour.">
              More than usual
            </ToneChip>
          )}
          {isIncomplete && (
            <ToneChip tone="red" glyph="st-failed">
              Compensation incomplete
            </ToneChip>
          )}
        </div>
        <p className="text-ink-2">
          {machineId} failed {failedWhere(group)}. First <Time at={group.firstAt} />, last{" "}
          <Time at={group.lastAt} />.
        </p>
        <p className="text-12 text-ink-2">
          Latest:{" "}
          <Link href={paths.instance(machineId, subject)} className="mono underline">
            {subject}
          </Link>
          {error !== title && `, ${error}`}
        </p>
      </div>
      <div className="flex flex-none gap-2">
        <ButtonLink href={paths.instances(filterOfGroup(group, ended))} className="min-w-24">
          {formatPlural(group.count, "saga")}
        </ButtonLink>
        {isIncomplete ? (
          <ButtonLink href={paths.deadLetters({ machine: machineId })} className="w-28">
            Dead letters
          </ButtonLink>
        ) : (
          onRestart && (
            <Button glyph="replay" onClick={onRestart} className="w-28">
              Restart…
            </Button>
          )
        )}
      </div>
    </li>
  );
}
