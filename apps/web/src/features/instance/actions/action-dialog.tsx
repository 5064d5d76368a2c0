import { actionWords, type OperatorAction } from "@sagascope/core/internal/words";
import { type ReactNode, useState } from "react";
import { type ActionForm, EMPTY_FORM, readForm } from "@/components/command/action-form.ts";
import { ACTION_KINDS, type ActionKind } from "@/components/command/actions.ts";
import { CommandForm } from "@/components/command/command-form.tsx";
import { isForcible } from "@/components/command/report-format.ts";
import { useOperatorCommand } from "@/components/command/use-operator-command.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import type { ActionPreview } from "../action-preview.ts";
import { type Moment, pivotOf } from "../instance.ts";
import { ActionFields } from "./action-fields.tsx";
import {
  applicableKinds,
  hasFailedCompensation,
  hasPendingCall,
  isRetrying,
} from "./action-kinds.ts";
import { AskPane } from "./ask-pane.tsx";
import { usePreview } from "./use-preview.ts";

interface ActionDialogProps {
  readonly moment: Moment;
  /** The past step that the page shows: the preselected target of a rewind. */
  readonly pastRevision?: number | undefined;
  /** The service call that is preselected for the skip action. */
  readonly call?: string | undefined;
  /** The ledger entry that is preselected for the record action. */
  readonly entry?: string | undefined;
  readonly kind: ActionKind | undefined;
  readonly onKind: (kind: ActionKind) => void;
  readonly onClose: () => void;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}

const FORCE_LABELS: Partial<Record<ActionKind, string>> = {
  migrate: "Force: accept that a step may run twice, or never be compensated.",
  undo: "Force: undo it although its window has passed. I will check each compensation at its provider.",
  restart: "Force: I have checked that the parent still waits for this saga.",
};

/** Any action on an instance, whether or not its diagnosis advises it. */
export function ActionDialog(props: ActionDialogProps) {
  const { moment, pastRevision, call = "", kind, onKind, onClose, renderPreview } = props;
  const [form, setForm] = useState<ActionForm>({
    ...EMPTY_FORM,
    call,
    entry: props.entry ?? "",
    revision: String(pastRevision ?? ""),
  });
  const { machineId, subject } = moment.instance;
  const pivot = pivotOf(moment)?.position;
  const read =
    kind && readForm(kind, { ...form, abandonPivot: form.abandonPivot && pivot === "paused" });
  const isTooLate = kind === "compensate" && pivot === "passed";
  const order = isTooLate
    ? "The saga can no longer be cancelled."
    : read?.kind === "order"
      ? { ...read.order, machineId, subject }
      : (read?.why ?? "Choose an action.");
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
  // An action stays listed once it has been, so that none vanishes under the pointer when the instance moves.
  const [listed, setListed] = useState<readonly ActionKind[]>([]);
  const applicable = applicableKinds({ ...moment, isLive: pastRevision === undefined });
  const kinds = ACTION_KINDS.filter(
    (one) => one === kind || [...listed, ...applicable].includes(one),
  );
  if (kinds.length > listed.length) setListed(kinds);
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? ACTION_KINDS : kinds;
  const isTyped = read?.kind === "incomplete" && form[read.field] !== "";
  return (
    <Dialog
      open
      onClose={onClose}
      label="Act on this instance"
      className="m-auto h-[740px] w-[1080px] max-h-[calc(100dvh-32px)]!"
      sub={`${subject}, ${machineId}${versionSuffix(moment.instance.version)}`}
    >
      <div className="flex flex-none flex-wrap items-center gap-2 border-b border-line px-5 py-2.5">
        {shown.length > 0 && (
          <Segmented
            label="Action"
            value={kind}
            options={shown.map((value) => ({ value, ...actionWords(actionOf(value)) }))}
            onChange={(next) => {
              command.clear();
              setForm((old) => ({ ...old, force: false }));
              onKind(next);
            }}
          />
        )}
        <Button
          kind="ghost"
          size="sm"
          aria-expanded={showsAll}
          data-first={kind === undefined || undefined}
          onClick={() => setShowsAll(!showsAll)}
        >
          {showsAll ? "Fewer actions" : "More actions"}
        </Button>
      </div>
      {kind === undefined ? (
        <Descriptions actions={shown.map(actionOf)} />
      ) : actionOf(kind) === "ask-now" ? (
        <AskPane instance={moment.instance} />
      ) : (
        <CommandForm
          command={command}
          action={actionOf(kind)}
          predicted={order}
          onClose={onClose}
          preview={
            preview && (
              <div className="flex h-52 flex-col border-b border-line">
                {renderPreview(preview)}
              </div>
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
          {FORCE_LABELS[kind] && (form.force || (report && isForcible(report))) && (
            <Checkbox
              label={FORCE_LABELS[kind]}
              checked={form.force === true}
              onChange={({ target: { checked } }) => {
                command.clear();
                setForm((old) => ({ ...old, force: checked }));
              }}
            />
          )}
        </CommandForm>
      )}
    </Dialog>
  );
}

function Descriptions({ actions }: { readonly actions: readonly OperatorAction[] }) {
  return (
    <div className="grid gap-3 px-5 py-4">
      <p>
        {actions.length > 0
          ? "Choose an action to see its dry run."
          : "None of the usual actions applies to this instance."}
      </p>
      {actions.map(actionWords).map(({ label, description }) => (
        <p key={label} className="text-12 text-ink-2">
          <b className="font-strong text-ink">{label}:</b> {description}
        </p>
      ))}
    </div>
  );
}
