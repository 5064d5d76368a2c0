import { describeFailureGroup } from "@/lib/failure-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { type Ended, type FailureGroup, filterOfGroup } from "./failure-group.ts";
import { GroupRow } from "./group-row.tsx";

export function FailureRow(props: {
  readonly group: FailureGroup;
  readonly ended: Ended | undefined;
  /** Undefined if the user lacks the `operate` permission. */
  readonly onRestart: (() => void) | undefined;
}) {
  const { group, ended, onRestart } = props;
  const { machineId, subject, title } = group;
  const isIncomplete = group.reason === "compensation";
  return (
    <GroupRow
      id={group.fingerprint}
      title={title}
      chips={
        <>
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
        </>
      }
      summary={
        <>
          {describeFailureGroup(group)}. First <Time at={group.firstAt} />, last{" "}
          <Time at={group.lastAt} />.
        </>
      }
      example={
        <>
          Latest:{" "}
          <Link href={paths.instance(machineId, subject)} className="mono underline">
            {subject}
          </Link>
        </>
      }
    >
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
    </GroupRow>
  );
}
