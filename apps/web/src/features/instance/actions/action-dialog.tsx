import { actionWords, type OperatorAction } from "@sagascope/core/internal/words";
import { type ReactNode, useState } from "react";
import { type ActionForm, EMPTY_FORM, readForm } from "@/components/command/action-form.ts";
import { ACTION_KINDS, type ActionKind } from "@/components/command/actions.ts";
import { CommandForm } from "@/components/command/command-form.tsx";
import { isForcible } from "@/components/command/report-format.ts";
import { useOperatorCommand } from "@/components/command/use-operator-command.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { Dialog } from "@/ui/dialog.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import type { ActionPreview } from "../action-preview.ts";
import { type Moment, pivotOf } from "../instance.ts";
import { ActionFields } from "./action-fields.tsx";
import { hasFailedCompensation, hasPendingCall, isRetrying } from "./action-kinds.ts";
import { usePreview } from "./use-preview.ts";

interface ActionDialogProps {
  readonly moment: Moment;
  /** The past step that the page shows: the preselected target of a rewind. */
  readonly pastRevision?: number | undefined;
  /** The service call that is preselected for the skip action. */
  readonly call?: string | undefined;
  readonly kind: ActionKind;
  readonly onKind: (kind: ActionKind) => void;
  readonly onClose: () => void;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}

/** Any action on an instance, whether or not its diagnosis advises it. */
export function ActionDialog(props: ActionDialogProps) {
  const { moment, pastRevision, call = "", kind, onKind, onClose, renderPreview } = props;
  const [form, setForm] = useState<ActionForm>({
    ...EMPTY_FORM,
    call,
    revision: String(pastRevision ?? ""),
  });
  const { machineId, subject } = moment.instance;
  const pivot = pivotOf(moment)?.position;
  const read = readForm(kind, { ...form, abandonPivot: form.abandonPivot && pivot === "paused" });
  const isTooLate = kind === "compensate" && pivot === "passed";
  const order = isTooLate
    ? "The saga can no longer be cancelled."
    : read.kind === "order"
      ? { ...read.order, machineId, subject }
      : read.why;
  const command = useOperatorCommand(order, { chart: moment.chart });
  const report = command.dry.answer?.report;
  const preview = usePreview(moment, report);
  // The dialog keeps its words when the answer ends the call.
  const [wasPending] = useState(hasPendingCall(moment.instance));
  const isAsking = (wasPending || hasPendingCall(moment.instance)) && !isRetrying(moment.instance);
  const actionOf = (one: ActionKind): OperatorAction => {
    if (one === "retry" && isAsking) return "ask-now";
    return one === "skip" && hasFailedCompensation(moment) ? "skip-undo" : one;
  };
  const isTyped = read.kind === "incomplete" && form[read.field] !== "";
  return (
    <Dialog
      open
      onClose={onClose}
      label="Act on this instance"
      className="m-auto h-[740px] w-[1080px] max-h-[calc(100dvh-32px)]!"
      sub={`${subject}, ${machineId}${versionSuffix(moment.instance.version)}`}
    >
      <div className="flex-none overflow-x-auto border-b border-line px-5 py-2.5">
        <Segmented
          label="Action"
          value={kind}
          options={ACTION_KINDS.map((value) => ({ value, ...actionWords(actionOf(value)) }))}
          onChange={(next) => {
            command.clear();
            onKind(next);
          }}
        />
      </div>
      <CommandForm
        command={command}
        action={actionOf(kind)}
        predicted={order}
        onClose={onClose}
        preview={
          preview && (
            <div className="flex h-52 flex-col border-b border-line">{renderPreview(preview)}</div>
          )
        }
      >
        <p className="text-12 text-ink-2">{actionWords(actionOf(kind)).description}</p>
        <ActionFields
          kind={kind}
          moment={moment}
          form={form}
          onChange={(part) => {
            command.clear();
            // Force applies only to the version and states whose refusal the operator has read.
            setForm((old) => ({ ...old, force: false, ...part }));
          }}
          errors={isTyped ? { [read.field]: read.why } : {}}
        />
        {kind === "migrate" && (form.force || (report && isForcible(report))) && (
          <Checkbox
            label="Force: accept that a step may run twice, or never be compensated."
            checked={form.force === true}
            onChange={({ target: { checked } }) => {
              command.clear();
              setForm((old) => ({ ...old, force: checked }));
            }}
          />
        )}
      </CommandForm>
    </Dialog>
  );
}
