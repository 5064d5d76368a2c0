import type { DiagnosedCause, Diagnosis } from "@sagascope/core/internal";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { CheckItem } from "@/ui/check-item.tsx";
import { TextField } from "@/ui/field.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { RadioGroup } from "@/ui/radio-group.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { readJson } from "../command/action-form.ts";
import { CommandPanel } from "../command/command-panel.tsx";
import { needsDryRun, type Order } from "../command/order.ts";
import { changeOf, checksOf, type Report } from "../command/report-format.ts";
import { ReportView } from "../command/report-view.tsx";
import { RunView } from "../command/run-view.tsx";
import {
  isRunOf,
  type OperatorCommand,
  useOperatorCommand,
} from "../command/use-operator-command.ts";
import { changedVerdict, instanceVerdict } from "../command/verdict.ts";
import { MissingPermission } from "../missing-permission.tsx";
import { useSagaChart } from "../saga/use-saga-chart.ts";
import { pathText, stepName } from "./cause-words.ts";
import { ChangeNote } from "./change-note.tsx";
import { ItemData } from "./item-data.tsx";
import {
  asksForFinding,
  type Choice,
  choicesOf,
  instructionOf,
  isKnownToHaveSucceeded,
  withResult,
} from "./repair-choices.ts";
import {
  about,
  acknowledge,
  begin,
  hasChanged,
  isOvertaken,
  type Offer,
  offerOf,
  withReason,
} from "./repair-draft.ts";
import { RepairOutcome } from "./repair-outcome.tsx";
import type { Repair } from "./use-repair.ts";

/** Every dry run is recorded, so a typed result gets its own only after this long without a keystroke. */
const TYPING_PAUSE_MS = 700;

interface RepairFormProps extends Pick<Diagnosis, "inEffect"> {
  /** Undefined once nothing is left to repair. */
  readonly cause: DiagnosedCause | undefined;
  readonly repair: Repair;
  /** For a dead letter's page: adds its shortcuts, and starts a dry run even before the operator has answered. */
  readonly isOnLetterPage?: boolean;
}

/** How the last repair ended, and the choices for a cause with the dry run and reason of the selected one. */
export function RepairForm({ cause, inEffect, repair, isOnLetterPage }: RepairFormProps) {
  const { run, isBusy, setDraft } = repair;
  const me = useMe().data;
  const [outcomeProps, focusOutcome] = useFocusFallback<HTMLDivElement>();
  const isReady = !isBusy && me !== undefined;
  const offer = cause && isReady ? offerOf(cause, inEffect, me.permissions) : undefined;
  const draft = offer ? (repair.draft.read ? about : begin)(repair.draft, offer) : repair.draft;
  useEffect(() => {
    const isNew = draft.read !== repair.draft.read && offer?.facts !== repair.draft.usedFacts;
    if (isNew) setDraft(draft);
  });
  const isDenied = cause && isReady && !offer && choicesOf(cause, inEffect).length > 0;
  return (
    <div {...outcomeProps} className="grid grid-cols-1 gap-2 wrap-anywhere drawer:[&_textarea]:h-9">
      <RepairOutcome repair={repair} />
      {isDenied && <MissingPermission roleName={me?.role} action="repair sagas" className="mt-1" />}
      {isReady && draft.read && hasChanged(draft, offer) && (
        <ChangeNote
          read={draft.read}
          offer={offer}
          hasChoice={draft.value !== undefined}
          statedChange={changeOf(run.answer?.report)}
          onRead={() => {
            focusOutcome();
            if (offer) setDraft(acknowledge(draft, offer));
          }}
        />
      )}
      {offer && run.order && (
        <h3 className="border-t border-line pt-2 text-12 font-strong text-ink-2 wrap-anywhere">
          Still to repair: {stepName(offer.place) || offer.place.machineId}
        </h3>
      )}
      {(offer || (isReady && draft.reason !== "")) && (
        <Choices
          offer={offer}
          draft={draft}
          setDraft={setDraft}
          isOnLetterPage={isOnLetterPage}
          submit={(request, intent) => {
            focusOutcome();
            repair.submit(request, intent);
          }}
        />
      )}
    </div>
  );
}

/** It stays mounted while the offer changes or is absent, so that the reason field keeps the focus. */
function Choices(
  props: Pick<Repair, "draft" | "setDraft" | "submit"> & {
    readonly offer: Offer | undefined;
    readonly isOnLetterPage: boolean | undefined;
  },
) {
  const { offer, draft, setDraft, isOnLetterPage = false, submit } = props;
  const { value, result = "" } = draft;
  const reason = useRef<HTMLTextAreaElement>(null);
  const chosen = offer?.choices.find((choice) => choice.value === value);
  const predicted = chosen ?? (isOnLetterPage ? offer?.choices[0] : undefined);
  const json = readJson(result);
  const orderOf = ({ order, needsResult }: Choice): Order | string => {
    if (!needsResult) return order;
    return json.kind === "json" ? withResult(order, json.value) : json.why;
  };
  const wantedOrder = (): Order | string => {
    if (offer === undefined) return "Nothing to confirm.";
    if (isOvertaken(draft, offer)) return "First confirm that you have read what changed.";
    return chosen ? orderOf(chosen) : "Choose an answer.";
  };
  const command = useOperatorCommand(wantedOrder(), {
    verdictOf: instanceVerdict,
    chart: useSagaChart(offer?.cause.at),
    staleHint: "Waiting for the dry run.",
    draft: { ...draft, setReason: (text) => setDraft(withReason(draft, text, offer)) },
    submit: (request) => {
      if (offer && chosen)
        submit(request, { action: chosen.action, place: offer.place, isUndo: chosen.isUndo });
    },
  });
  const dryRun = (): void => predicted && command.dryRun(orderOf(predicted));
  useOnceFor(`${offer?.facts} ${predicted?.value}`, dryRun);
  const isStale = chosen?.needsResult === true && !isRunOf(command.dry, orderOf(chosen));
  const catchUp = useEffectEvent(() => isStale && dryRun());
  // biome-ignore lint/correctness/useExhaustiveDependencies: every keystroke restarts the pause
  useEffect(() => {
    const timer = setTimeout(() => catchUp(), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [result]);
  useKeys(
    isOnLetterPage
      ? [
          { keys: "d", label: "dry run", group: "Dead letter", run: dryRun },
          { keys: "r", label: "repair…", group: "Dead letter", run: () => reason.current?.focus() },
        ]
      : [],
  );
  // A lone choice needs no control, unless the operator has to select it.
  const isImplied =
    offer?.choices.length === 1 && chosen?.mayBeDefault && !hasChanged(draft, offer);
  return (
    <>
      {offer && <Target offer={offer} />}
      {offer && !isImplied && (
        <RadioGroup
          label={<Question offer={offer} />}
          value={value}
          options={offer.choices}
          onChange={(next) => setDraft({ ...draft, value: next })}
        />
      )}
      {chosen?.needsResult && (
        <TextField
          label="Result"
          hint="JSON, as the service would have returned it; null if left empty"
          spellCheck={false}
          autoComplete="off"
          className="[&>input]:font-mono [&>input]:text-12"
          value={result}
          onChange={(event) => setDraft({ ...draft, result: event.target.value })}
        />
      )}
      {predicted && (
        <section
          aria-label="Dry run of the repair"
          className="overflow-hidden rounded-2 border border-line bg-surface"
        >
          <div className="flex items-center justify-between gap-2 border-b border-line pr-1 pl-3 text-12">
            <h3 className="font-strong text-ink-2">
              Dry run{chosen ? "" : ` of “${predicted.label}”`}
            </h3>
            <Button
              size="sm"
              kind="ghost"
              glyph="flask"
              onClick={dryRun}
              disabled={command.dry.isRunning && !command.dry.answer}
            >
              Run again
            </Button>
          </div>
          {isStale ? (
            <Pending>
              {json.kind === "json" ? "Running the dry run…" : "Needs a valid result."}
            </Pending>
          ) : (
            <Prediction command={command} choice={predicted} />
          )}
        </section>
      )}
      <CommandPanel
        command={command}
        confirmation={(chosen ?? UNANSWERED).confirmation}
        reasonRef={reason}
      />
    </>
  );
}

/** The child saga and the item that the form is about, if its step's name does not say. */
function Target({ offer: { place, path, key } }: { readonly offer: Offer }) {
  if (path.length < 2 && place.item === undefined) return null;
  return (
    <div className="grid grid-cols-1 text-12">
      <p className="text-13">
        <b className="font-strong">{stepName(place)}</b>
        {path.length > 1 && ` in ${pathText(path)}`}
      </p>
      <ItemData path={path} stepKey={key} isLabelled={path.length > 1} />
    </div>
  );
}

function Question({ offer: { cause, place, key } }: { readonly offer: Offer }) {
  if (!asksForFinding(cause)) return instructionOf(cause);
  if (isKnownToHaveSucceeded(cause)) return "Its service has reported that it took effect.";
  return (
    <>
      Did it take effect?{" "}
      <span className="block text-12 font-normal text-ink-2">
        Look up {stepName(place)} in its service
        {key && (
          <>
            , by the key <IdText id={key} lengthMax={key.length} className="break-all" />
          </>
        )}
      </span>
    </>
  );
}

const UNANSWERED = { confirmation: { verb: "Confirm", glyph: "check" } } as const;

/** A key's age and what its lookup does are shown even if they are no warning. */
function isAboutKey({ code }: Report["checks"][number]): boolean {
  return code === "key_age" || code === "lookup";
}

function Pending({ children }: { readonly children: string }) {
  return <div className="px-3 py-4.5 text-12 text-ink-3">{children}</div>;
}

function Prediction({
  command,
  choice,
}: {
  readonly command: OperatorCommand;
  readonly choice: Choice;
}) {
  const [isOpen, setIsOpen] = useState(false);
  const { dry } = command;
  const report = dry.answer?.report;
  if (!needsDryRun(choice.order)) return <Pending>Nothing to predict.</Pending>;
  if (dry.order === undefined || (dry.isRunning && !dry.answer))
    return <Pending>{dry.order ? "Running the dry run…" : "Nothing to predict."}</Pending>;
  if (report === undefined) return <RunView command={command} run="dry" />;
  const verdict = changedVerdict(report) ?? instanceVerdict(report);
  const calls = [...new Set(report.effects.map(({ src }) => src))].join(", ");
  const first = calls ? `Calls ${calls}.` : "Makes no call of its own.";
  // The report covers one transition of one saga.
  const movesSaga = "kind" in report && report.kind !== "retry";
  const next = movesSaga
    ? " The remaining steps or compensations follow, also in a parent saga."
    : "";
  const detail = choice.order.kind === "lookup" ? "Sends nothing but the question." : first + next;
  const isAccepted = verdict.tone === "green" || verdict.tone === "teal";
  const checks = report.checks.filter((check) => !check.ok || isAboutKey(check));
  const warnings = checksOf({ ...report, checks }).filter(({ kind }) => kind !== "refusal");
  return (
    <>
      <VerdictBanner
        className="px-3 py-1.5!"
        verdict={isAccepted ? { ...verdict, title: `Would ${choice.effect}`, detail } : verdict}
      />
      {warnings.length > 0 && !isOpen && (
        <ul className="px-3 pt-1.5 text-12 wrap-anywhere">
          {warnings.map((line) => (
            <CheckItem key={line.text} line={line} />
          ))}
        </ul>
      )}
      <details open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
        <summary className="cursor-pointer px-3 py-1 text-12 text-ink-2">Full report</summary>
        {isOpen && <ReportView report={report} />}
      </details>
    </>
  );
}
