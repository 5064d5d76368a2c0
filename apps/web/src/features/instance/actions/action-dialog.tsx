import { type ReactNode, useState } from "react";
import { sentence } from "@/lib/sentence.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { hasEnded } from "@/trpc/use-command-status.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { ErrorState } from "@/ui/error-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { WaitingForWorker } from "@/ui/waiting-for-worker.tsx";
import type { ActionPreview } from "../action-preview.ts";
import type { Moment } from "../instance.ts";
import { ActionFields } from "./action-fields.tsx";
import { type ActionForm, EMPTY_FORM, readForm } from "./action-form.ts";
import { ACTION_KINDS, ACTIONS, type ActionKind } from "./action-kinds.ts";
import { ActionOutcome } from "./action-outcome.tsx";
import { eventChoices } from "./event-choices.ts";
import { actionDisabledReason } from "./report-format.ts";
import { type ActionRunner, useAction } from "./use-action.ts";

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
 * Shows the action form and reason on the left, and the dry run's result on the right. The confirm button is enabled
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
      className="m-auto h-[680px] w-[1080px] max-h-[calc(100dvh-32px)]!"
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
  const [reason, setReason] = useState("");
  const dryRun = useAction(moment.instance);
  const real = useAction(moment.instance);
  const read = readForm(kind, form);
  const order = read.kind === "order" ? read.order : undefined;
  const { submit } = dryRun;
  const isInFlight = real.isRunning;
  const run = () => {
    if (!isInFlight) real.reset(); // clear the last real result so that the new dry run is shown
    if (order) submit({ order, dryRun: true });
  };
  useAutoDryRun(kind, { ...form, event: listedEvent(moment, form) }, run);
  const isFresh = JSON.stringify(dryRun.lastRequest?.order) === JSON.stringify(order);
  const report = isFresh ? dryRun.answer?.report : undefined;
  const disabledReason = actionDisabledReason({
    missing: read.kind === "incomplete" ? read.why : undefined,
    dryRun: dryRun.answer,
    isFresh: isFresh && real.answer === undefined, // repeating a completed action requires a new dry run
    isRunning: dryRun.isRunning,
    isInFlight,
    reason,
  });
  const [outcome, focusOutcome] = useFocusFallback();
  const runByButton = () => {
    focusOutcome();
    run();
  };
  const start = () => {
    focusOutcome();
    if (order) real.submit({ order, dryRun: false, reason, ifRevision: report?.before?.revision });
  };
  const choose = (next: ActionKind) => {
    dryRun.reset();
    if (!isInFlight) real.reset();
    onKind(next);
  };
  const change = (part: Partial<ActionForm>) => {
    if (!isInFlight) real.reset();
    setForm((old) => ({ ...old, ...part }));
  };
  const isTyped = read.kind === "incomplete" && form[read.field] !== "";
  return (
    <>
      <div className="flex-none overflow-x-auto border-b border-line px-4 py-2.5">
        <Segmented
          label="Action"
          value={kind}
          options={ACTION_KINDS.map((value) => ({ value, ...segmentOf(value) }))}
          onChange={choose}
        />
      </div>
      <div className="flex min-h-0 flex-1 flex-col overflow-y-auto drawer:flex-row drawer:overflow-hidden">
        <div className="flex flex-none flex-col gap-3 px-4 py-3.5 drawer:w-[392px] drawer:overflow-y-auto">
          <p className="text-12 text-ink-2">{ACTIONS[kind].description}</p>
          <ActionFields
            kind={kind}
            moment={moment}
            form={form}
            onChange={change}
            errors={isTyped ? { [read.field]: read.why } : {}}
          />
          <ReasonField value={reason} onChange={setReason} />
        </div>
        <section
          {...outcome}
          aria-label="Dry run"
          className="flex min-h-80 min-w-0 flex-1 flex-col border-line bg-surface-2 max-drawer:border-t drawer:overflow-y-auto drawer:border-l"
        >
          <Outcome
            moment={moment}
            real={real}
            dryRun={dryRun}
            isFresh={isFresh}
            missing={read.kind === "incomplete" ? read.why : undefined}
            onRun={runByButton}
            renderPreview={renderPreview}
          />
        </section>
      </div>
      <footer className="flex min-h-14 flex-none flex-wrap items-center gap-x-2.5 gap-y-1 border-t border-line px-4 py-2">
        <span className="min-w-0 flex-1 text-12 text-ink-3" role="status">
          {disabledReason ?? "The action runs exactly as the dry run showed, or not at all."}
        </span>
        <Button onClick={onClose}>Close</Button>
        <Button
          glyph="flask"
          kind={report ? "plain" : "solid"}
          disabled={order === undefined || dryRun.isRunning || isInFlight}
          onClick={runByButton}
        >
          {report ? "Dry run again" : "Dry run"}
        </Button>
        <Button
          kind="danger"
          glyph={ACTIONS[kind].glyph}
          disabled={disabledReason !== undefined}
          onClick={start}
        >
          {ACTIONS[kind].verb}
        </Button>
      </footer>
    </>
  );
}

function segmentOf(kind: ActionKind) {
  const { label, glyph } = ACTIONS[kind];
  return { label, glyph };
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
  const { event, failure, call, revision, version } = form;
  useOnceFor([kind, event, failure, call, revision, version].join("\u0000"), run);
}

function Outcome(props: {
  readonly moment: Moment;
  readonly real: ActionRunner;
  readonly dryRun: ActionRunner;
  readonly isFresh: boolean;
  readonly missing: string | undefined;
  readonly onRun: () => void;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}) {
  const { moment, real, dryRun, isFresh, missing, onRun, renderPreview } = props;
  if (real.error) {
    return (
      <MutationErrorNote
        className="m-4"
        title="The request was rejected."
        consequence="Nothing was changed."
        error={real.error}
      />
    );
  }
  if (real.answer ?? real.isRunning) {
    return <ActionResult runner={real} moment={moment} what="It" renderPreview={renderPreview} />;
  }
  if (missing !== undefined) return <Quiet>{missing}</Quiet>;
  if (dryRun.error && isFresh) {
    return (
      <ErrorState
        title="The dry run could not be started"
        consequence={`${sentence(messageOf(dryRun.error))}. Nothing was changed.`}
        onRetry={onRun}
      />
    );
  }
  if (!isFresh) return <Quiet>Run a dry run of these values.</Quiet>;
  return (
    <ActionResult
      runner={dryRun}
      moment={moment}
      what="The dry run"
      renderPreview={renderPreview}
    />
  );
}

function Quiet({ children }: { readonly children: ReactNode }) {
  return <p className="m-auto p-4 text-12 text-ink-3">{children}</p>;
}

function ActionResult(props: {
  readonly runner: ActionRunner;
  readonly moment: Moment;
  readonly what: string;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}) {
  const { runner, moment, what, renderPreview } = props;
  const { answer } = runner;
  if (answer === undefined) return <LoadingState label="Waiting for a worker" rows={6} />;
  if (answer.report) {
    return <ActionOutcome moment={moment} report={answer.report} renderPreview={renderPreview} />;
  }
  return hasEnded(answer) ? (
    <Note kind="bad" className="m-4" title={`${what} failed.`}>
      The worker returned no report.
    </Note>
  ) : (
    <WaitingForWorker command={answer} />
  );
}
