import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { useEffect, useState } from "react";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { hasEnded } from "@/trpc/use-command-status.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { editableOf, headerRemoval, parseData, patchOf } from "../edit-patch.ts";
import { verdictOf } from "../report-format.ts";
import { useEditedRun } from "../use-edited-run.ts";
import { EditedDryRun } from "./edited-dry-run.tsx";
import { HeaderChoice } from "./header-choice.tsx";
import { LetterSchema } from "./schema-help.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

const DEBOUNCE_MS = 600; // avoids a dry run for every keystroke

/**
 * Replays a dead letter with edited data: as a new envelope validated against its machine's schema, or as the same
 * imported message.
 */
export function EditDialog(props: {
  readonly letter: Letter;
  /** The headers that an unedited replay of an imported message removes. */
  readonly alwaysRemoved: readonly string[];
  readonly onClose: () => void;
}) {
  const { letter, alwaysRemoved, onClose } = props;
  const isImported = letter.source === "external";
  const { path, data, headers } = editableOf(letter);
  const before = data ?? null;
  const [text, setText] = useState(() => stringifyTagged(before, 2));
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const [reason, setReason] = useState("");
  const dry = useEditedRun(letter.id, true);
  const real = useEditedRun(letter.id, false);
  const edited = parseData(text);
  const patch =
    edited.kind === "data"
      ? [...patchOf(before, edited.value, path), ...removed.map(headerRemoval)]
      : [];
  const patchText = patch.length === 0 ? "" : JSON.stringify(patch);
  const { run } = dry;
  useEffect(() => {
    if (patchText === "") return;
    const timer = setTimeout(() => run(JSON.parse(patchText)), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [patchText, run]);
  const isChecked = patchText !== "" && dry.editText === patchText && !dry.isPending;
  const obstacle = editDisabledReason({
    problem: edited.kind === "problem" ? edited.problem : undefined,
    hasChange: patch.length > 0,
    outcome: isChecked ? dry.answer?.report?.outcome : undefined,
    reason,
    isInFlight: real.isPending || (real.answer !== undefined && !hasEnded(real.answer)),
  });
  const isDone = real.answer?.status === "done";
  return (
    <Dialog
      open
      onClose={onClose}
      label="Edit and replay 1 dead letter"
      className="m-auto w-[1020px]"
      sub={
        isImported
          ? "sends an edited copy; the dead letter keeps the original"
          : "creates a new envelope with its own id, caused by this one"
      }
    >
      <div className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto narrow:grid-cols-2">
        <div className="px-5 py-4">
          {data === undefined ? (
            <p className="text-12 text-ink-3">
              The body is not shown as JSON, so it cannot be edited here and is sent unchanged.
            </p>
          ) : (
            <JsonField
              label={isImported ? "Body" : "Data"}
              text={text}
              problem={edited.kind === "problem" ? edited.problem : undefined}
              onChange={setText}
            />
          )}
          <div className="mt-3">
            {isImported ? (
              <HeaderChoice
                headers={headers}
                alwaysRemoved={alwaysRemoved}
                removed={removed}
                onChange={setRemoved}
              />
            ) : (
              <LetterSchema letterId={letter.id} />
            )}
          </div>
        </div>
        <div className="border-line bg-surface-2 max-narrow:border-t narrow:border-l">
          <EditedDryRun
            patch={patch}
            before={letter.envelope}
            answer={isChecked ? dry.answer : undefined}
            isRunning={patchText !== "" && !isChecked}
            error={dry.error}
          />
        </div>
      </div>
      <footer className="flex-none border-t border-line px-5 py-3">
        <Outcome run={real} />
        {!isDone && <ReasonField value={reason} onChange={setReason} />}
        <div className="mt-2.5 flex flex-wrap items-center justify-end gap-2.5">
          <span className="min-w-0 flex-1 text-12 text-ink-3 max-narrow:basis-full">
            {isDone ? "" : obstacle}
          </span>
          <Button onClick={onClose}>{isDone ? "Close" : "Cancel"}</Button>
          {!isDone && (
            <Button
              kind="danger"
              glyph="replay"
              disabled={obstacle !== undefined}
              onClick={() => real.run(patch, reason)}
            >
              Replay 1 edited dead letter
            </Button>
          )}
        </div>
      </footer>
    </Dialog>
  );
}

function JsonField(props: {
  readonly label: string;
  readonly text: string;
  readonly problem: string | undefined;
  readonly onChange: (text: string) => void;
}) {
  const { label, text, problem, onChange } = props;
  return (
    <>
      <label htmlFor="edited-data" className="mb-1 block text-12 font-strong">
        {label}{" "}
        <span className="font-normal text-ink-3">
          as JSON; unedited masked values keep their original
        </span>
      </label>
      <textarea
        id="edited-data"
        value={text}
        spellCheck={false}
        rows={16}
        aria-invalid={problem !== undefined}
        aria-describedby="edited-problem"
        onChange={(event) => onChange(event.target.value)}
        className="mono block w-full rounded-2 border border-line-control bg-surface px-2.5 py-2 text-[11.5px] leading-[18px] aria-invalid:border-red"
      />
      <p id="edited-problem" role="alert" className="mt-1 text-12 text-red empty:hidden">
        {problem}
      </p>
    </>
  );
}

function Outcome({ run }: { readonly run: ReturnType<typeof useEditedRun> }) {
  const { answer, error, isPending } = run;
  if (error !== null && error !== undefined) {
    return <MutationErrorNote className="mb-2.5" title="The request was rejected." error={error} />;
  }
  if (answer?.report) {
    const { title, detail, tone } = verdictOf(answer.report);
    return (
      <Note
        kind={tone === "green" ? "good" : tone === "red" ? "bad" : "info"}
        className="mb-2.5"
        title={`${title}.`}
      >
        {detail}
      </Note>
    );
  }
  return isPending || answer ? (
    <Note kind="info" className="mb-2.5" title="In progress.">
      It runs as soon as a worker is available.
    </Note>
  ) : null;
}

/** Why the confirm button is disabled, or undefined if it is enabled. */
export function editDisabledReason(form: {
  readonly problem: string | undefined;
  readonly hasChange: boolean;
  readonly outcome: string | undefined;
  readonly reason: string;
  readonly isInFlight: boolean;
}): string | undefined {
  const { problem, hasChange, outcome, reason, isInFlight } = form;
  if (isInFlight) return "In progress.";
  if (problem !== undefined) return "This is not valid JSON.";
  if (!hasChange) return "Nothing is changed: replay it as it is instead.";
  if (outcome === undefined) return "Waiting for validation.";
  if (outcome === "refused") return "Validation failed.";
  return reason.trim() === "" ? "Enter a reason." : undefined;
}
