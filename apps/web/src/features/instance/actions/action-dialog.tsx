import { type ReactNode, useState } from "react";
import { type ActionForm, EMPTY_FORM, readForm } from "@/components/command/action-form.ts";
import {
  ACTION_KINDS,
  ACTIONS,
  type ActionKind,
  ASK_NOW,
  SKIP_COMPENSATION,
} from "@/components/command/actions.ts";
import { CommandPanel } from "@/components/command/command-panel.tsx";
import { RunView } from "@/components/command/run-view.tsx";
import { useOperatorCommand } from "@/components/command/use-operator-command.ts";
import { instanceVerdict } from "@/components/command/verdict.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import type { ActionPreview } from "../action-preview.ts";
import { type Moment, pivotOf } from "../instance.ts";
import { ActionFields } from "./action-fields.tsx";
import { hasFailedCompensation, hasPendingCall, isRetrying } from "./action-kinds.ts";
import { eventChoices } from "./event-choices.ts";
import { usePreview } from "./use-preview.ts";

const TITLE = "Act on this instance";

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

/**
 * Shows the action form on the left, and the dry run's result on the right. The confirm button is enabled
 * only after a dry run with exactly these inputs, and only if that dry run was not refused. The Enter key never
 * confirms.
 */
export function ActionDialog(props: ActionDialogProps) {
  const { moment, onClose } = props;
  const { machineId, subject } = moment.instance;
  return (
    <Dialog
      open
      onClose={onClose}
      label={TITLE}
      className="m-auto h-[740px] w-[1080px] max-h-[calc(100dvh-32px)]!"
      sub={
        <>
          <span className="mono">{subject}</span>, {machineId} v{moment.instance.version}
        </>
      }
    >
      <ActionBody {...props} />
    </Dialog>
  );
}

function ActionBody({
  moment,
  pastRevision,
  call = "",
  kind,
  onKind,
  onClose,
  renderPreview,
}: ActionDialogProps) {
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
  const command = useOperatorCommand(order, { verdictOf: instanceVerdict, chart: moment.chart });
  const { dry, real, isFresh } = command;
  useAutoDryRun(kind, { ...form, event: listedEvent(moment, form) }, command.dryRun);
  const report = isFresh ? dry.answer?.report : undefined;
  const preview = usePreview(moment, report);
  // The dialog keeps its words when the answer ends the call.
  const [wasPending] = useState(hasPendingCall(moment.instance));
  const isAsking = (wasPending || hasPendingCall(moment.instance)) && !isRetrying(moment.instance);
  const displayOf = (one: ActionKind) => {
    if (one === "retry" && isAsking) return ASK_NOW;
    return one === "skip" && hasFailedCompensation(moment) ? SKIP_COMPENSATION : ACTIONS[one];
  };
  const runByButton = () => {
    command.focusOutcome();
    command.dryRun();
  };
  const choose = (next: ActionKind) => {
    command.clear();
    onKind(next);
  };
  const change = (part: Partial<ActionForm>) => {
    command.clear();
    setForm((old) => ({ ...old, ...part }));
  };
  const isTyped = read.kind === "incomplete" && form[read.field] !== "";
  return (
    <>
      <div className="flex-none overflow-x-auto border-b border-line px-4 py-2.5">
        <Segmented
          label="Action"
          value={kind}
          options={ACTION_KINDS.map((value) => ({ value, ...displayOf(value) }))}
          onChange={choose}
        />
      </div>
      <div className="flex min-h-0 flex-1 flex-col overflow-y-auto drawer:flex-row drawer:overflow-hidden">
        <div className="flex flex-none flex-col gap-3 px-4 py-3.5 drawer:w-[392px] drawer:overflow-y-auto">
          <p className="text-12 text-ink-2">{displayOf(kind).description}</p>
          <ActionFields
            kind={kind}
            moment={moment}
            form={form}
            onChange={change}
            errors={isTyped ? { [read.field]: read.why } : {}}
          />
        </div>
        <section
          {...command.outcomeProps}
          aria-label="Dry run"
          className="flex min-h-80 min-w-0 flex-none drawer:flex-1 flex-col border-line bg-surface-2 max-drawer:border-t drawer:overflow-y-auto drawer:border-l"
        >
          {real.order ? (
            <RunView command={command} run="real" />
          ) : isFresh ? (
            <RunView
              command={command}
              run="dry"
              preview={
                preview && (
                  <div className="flex h-52 flex-none flex-col border-b border-line">
                    {renderPreview(preview)}
                  </div>
                )
              }
            />
          ) : (
            <p className="m-auto p-4 text-12 text-ink-3">
              {typeof order === "string" ? order : "Run a dry run of these values."}
            </p>
          )}
        </section>
      </div>
      <footer className="flex-none border-t border-line px-4 py-3">
        <CommandPanel
          command={command}
          confirmation={{
            ...displayOf(kind),
            ...(kind === "retry" && isAsking && { kind: "solid" }),
            hint: "The action runs exactly as the dry run showed, or not at all.",
          }}
          buttons={
            <>
              <Button onClick={onClose}>Close</Button>
              <Button
                glyph="flask"
                kind={report ? "plain" : "solid"}
                disabled={typeof order === "string" || dry.isRunning || real.isRunning}
                onClick={runByButton}
              >
                {report ? "Dry run again" : "Dry run"}
              </Button>
            </>
          }
        />
      </footer>
    </>
  );
}

/**
 * The form's event if it was picked from the list, else an empty string, so that typing an event name does not trigger
 * dry runs.
 */
function listedEvent(moment: Moment, { event }: ActionForm): string {
  const { now, elsewhere } = eventChoices(moment);
  return now.includes(event) || elsewhere.includes(event) ? event : "";
}

/**
 * Starts a dry run as soon as a dropdown selection changes. Typed values wait for the dry run button, because every dry
 * run is recorded.
 */
function useAutoDryRun(kind: ActionKind, form: ActionForm, run: () => void) {
  const { event, failure, call, revision, version, abandonPivot, answer } = form;
  useOnceFor(
    [kind, event, failure, call, revision, version, abandonPivot, answer].join("\u0000"),
    run,
  );
}
