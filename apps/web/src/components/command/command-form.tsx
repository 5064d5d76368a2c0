import { actionWords, type OperatorAction } from "@sagascope/core/internal/words";
import { type FormEvent, type ReactNode, useEffect, useEffectEvent, useRef } from "react";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { Time } from "@/ui/time.tsx";
import { CommandResult } from "./command-result.tsx";
import { type DryRunDetails, DryRunView } from "./dry-run-view.tsx";
import { Confirmation, DryRunSection, FormFrame } from "./form-frame.tsx";
import { needsDryRun, type Order } from "./order.ts";
import { ReportView } from "./report-view.tsx";
import { isRunOf, type OperatorCommand } from "./use-operator-command.ts";

/** Every dry run is recorded, so a typed value gets its own only after this long without a keystroke. */
const TYPING_PAUSE_MS = 700;

interface CommandFormProps extends DryRunDetails {
  readonly command: OperatorCommand;
  /** Undefined until the operator has chosen one. */
  readonly action: OperatorAction | undefined;
  /** The order to dry-run, or why there is none. Undefined hides the dry run. */
  readonly predicted: Order | string | undefined;
  /** Names the predicted order, if it is not the one that would be confirmed. */
  readonly predictedLabel?: string | undefined;
  /** Leaves nothing to confirm, and dry-runs only on request. */
  readonly isClosed?: boolean;
  readonly mayConfirm?: boolean;
  /** Replaces the result of the real run. */
  readonly result?: ReactNode;
  readonly hasShortcuts?: boolean | undefined;
  /** Closes the dialog that the form fills. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

/** The form of every command on one instance or dead letter: its fields, its dry run, a reason and the result. */
export function CommandForm(props: CommandFormProps) {
  const {
    command,
    action,
    predicted,
    predictedLabel,
    isClosed,
    mayConfirm = true,
    onClose,
  } = props;
  const { dry, real } = command;
  const [outcomeProps, focusOutcome] = useFocusFallback();
  const reasonRef = useRef<HTMLTextAreaElement>(null);
  const order = typeof predicted === "object" && needsDryRun(predicted) ? predicted : undefined;
  const run = order && isRunOf(dry, order) ? dry : undefined;
  const dryRun = (): void => {
    command.clear();
    if (order) command.dryRun(order);
  };
  const onChange = useAutomaticDryRun(run || real.order || isClosed ? undefined : order, command);
  const group = "Dead letter";
  useKeys(
    props.hasShortcuts && order
      ? [
          { keys: "d", label: "dry run", group, run: dryRun },
          { keys: "r", label: "repair…", group, run: () => reasonRef.current?.focus() },
        ]
      : [],
  );
  const report = (real.order ? real : run)?.answer?.report;
  const heading = (
    <>
      {real.order ? "Result" : `Dry run${predictedLabel ? ` of “${predictedLabel}”` : ""}`}{" "}
      <span className="font-normal text-ink-3">
        {report?.machineVersion && `on ${report.machineId}${versionSuffix(report.machineVersion)} `}
        {report?.dryRun && run?.answer && <Time at={run.answer.requestedAt} />}
      </span>
    </>
  );
  const outcome = real.order ? (
    <>
      <div className="p-3.5">{props.result || <CommandResult run={real} />}</div>
      {report?.kind && <ReportView report={report} />}
    </>
  ) : order && (run || !isClosed) ? (
    <DryRunView run={run} repair={props.repair} waiting={props.waiting} preview={props.preview} />
  ) : (
    <p className="px-3.5 py-4 text-12 text-ink-3">
      {typeof predicted === "string" ? predicted : "Nothing to predict."}
    </p>
  );
  const canRun = order && !real.isRunning && (!dry.isRunning || dry.answer);
  /** Both buttons are disabled by their own click, which would drop the focus. */
  const withFocus = (act: () => void) => (): void => {
    focusOutcome();
    act();
  };
  return (
    <FormFrame
      isWide={onClose !== undefined}
      isSent={real.answer !== undefined && !["refused", "failed"].includes(real.answer.status)}
      dryRun={
        (predicted ?? real.order) && (
          <DryRunSection
            {...outcomeProps}
            heading={heading}
            onAgain={canRun ? withFocus(dryRun) : undefined}
          >
            <ScrollArea className="overflow-y-auto -outline-offset-2">{outcome}</ScrollArea>
          </DryRunSection>
        )
      }
      footer={
        mayConfirm &&
        !isClosed && (
          <Confirmation
            action={action}
            verb={action ? actionWords(action).verb : "Confirm"}
            reason={{ ref: reasonRef, value: command.reason, onChange: command.setReason }}
            obstacle={command.obstacle}
            onConfirm={withFocus(command.confirm)}
            onClose={onClose}
          />
        )
      }
    >
      <div className="contents" onChange={onChange}>
        {props.children}
      </div>
    </FormFrame>
  );
}

/** @returns the change handler of the form's fields */
function useAutomaticDryRun(
  due: Order | undefined,
  command: OperatorCommand,
): (event: FormEvent) => void {
  const typedAtMs = useRef(0);
  const start = useEffectEvent(() => due && command.dryRun(due));
  const key = JSON.stringify(due);
  useEffect(() => {
    if (key === undefined) return;
    const timer = setTimeout(start, Math.max(0, typedAtMs.current + TYPING_PAUSE_MS - Date.now()));
    return () => clearTimeout(timer);
  }, [key]);
  return ({ target }) => {
    typedAtMs.current = (target as HTMLInputElement).type.startsWith("text") ? Date.now() : 0;
    command.clear();
  };
}
