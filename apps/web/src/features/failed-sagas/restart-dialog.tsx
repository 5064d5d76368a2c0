import { useState } from "react";
import { RepeatSteps } from "@/components/repeat-steps.tsx";
import { describeFailureGroup } from "@/lib/failure-words.ts";
import { Dialog } from "@/ui/dialog.tsx";
import { type Ended, endedRangeSuffix, type FailureGroup, filterOfGroup } from "./failure-group.ts";
import { GroupDryRun } from "./group-dry-run.tsx";

const TITLE = "Restart sagas";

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
  const action = { kind: "restart", repeat: repeat.length > 0 ? [...repeat] : undefined } as const;
  return (
    <GroupDryRun selection={{ ...filterOfGroup(group, ended), action }}>
      <p>
        <b className="font-strong">{describeFailureGroup(group)}</b>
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
        isSample
        value={repeat}
        onChange={setRepeat}
      />
    </GroupDryRun>
  );
}
