import { useState } from "react";
import { RepeatSteps } from "@/components/repeat-steps.tsx";
import { failedWhere } from "@/lib/failure-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useInstanceDryRun } from "@/trpc/use-instance-dry-run.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";
import { type Ended, endedRangeSuffix, type FailureGroup, filterOfGroup } from "./failure-group.ts";

const TITLE = "Restart failed sagas";

/**
 * Creates a frozen selection of the group's sagas with the `restart` action, and opens its dry run. The dialog is open
 * while `group` is set.
 */
export function RestartDialog(props: {
  readonly group: FailureGroup | undefined;
  readonly ended: Ended | undefined;
  readonly onClose: () => void;
}) {
  const { group, ended, onClose } = props;
  return (
    <Dialog open={group !== undefined} onClose={onClose} label={TITLE}>
      {group && <Form key={group.fingerprint} group={group} ended={ended} />}
    </Dialog>
  );
}

function Form(props: { readonly group: FailureGroup; readonly ended: Ended | undefined }) {
  const { group, ended } = props;
  // Keep the subject that the group had when the dialog opened. The group's latest saga keeps changing during an
  // outage, and the steps offered in the form must not change with it.
  const [subject] = useState(group.subject);
  const [repeat, setRepeat] = useState<readonly string[]>([]);
  const dryRun = useInstanceDryRun();
  const action = { kind: "restart", repeat: repeat.length > 0 ? [...repeat] : undefined } as const;
  return (
    <>
      <div className="grid min-h-0 gap-3 overflow-y-auto px-5 py-4 wrap-anywhere">
        <p>
          <b className="font-strong">{formatPlural(group.count, `${group.machineId} saga`)}</b>{" "}
          failed {failedWhere(group)}
          {endedRangeSuffix(ended)}: {group.title}
        </p>
        <p className="text-ink-2">
          Each runs again from its first step, with its original input, so fix the cause first. The
          dry run refuses a saga that is not fully compensated, that was cancelled, or whose parent
          machine has moved on.
        </p>
        <RepeatSteps
          machineId={group.machineId}
          subject={subject}
          value={repeat}
          onChange={setRepeat}
        />
        {dryRun.isEmpty && <Note kind="warn" title="No saga is left in this group." />}
        {dryRun.error && (
          <MutationErrorNote title="The dry run did not start." error={dryRun.error} />
        )}
      </div>
      <DialogFooter hint="Nothing changes until you apply the dry run.">
        <Button
          kind="solid"
          glyph="flask"
          disabled={dryRun.isBusy}
          onClick={() => dryRun.start({ ...filterOfGroup(group, ended), action })}
        >
          Start dry run
        </Button>
      </DialogFooter>
    </>
  );
}
