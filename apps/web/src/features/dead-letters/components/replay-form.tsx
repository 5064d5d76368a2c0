import { useMutation } from "@tanstack/react-query";
import { type Ref, useState } from "react";
import { sentence } from "@/lib/sentence.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { hasEnded } from "@/trpc/use-command-status.ts";
import { Button } from "@/ui/button.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { Time } from "@/ui/time.tsx";
import { resolutionWarning } from "../letter-format.ts";
import { replayDisabledReason } from "../replay-disabled-reason.ts";
import { type CommandAnswer, isForcible, verdictOf } from "../report-format.ts";
import { useCommand } from "../use-command.ts";
import type { DryRun } from "../use-dry-run.ts";

type Letter = RouterOutputs["deadLetters"]["get"];

const ACTIONS = [
  { value: "replay", label: "Replay" },
  { value: "resolve", label: "Resolve without a replay" },
] as const;

const IMPORTED_ACTIONS = [
  { value: "replay", label: "Replay" },
  { value: "resolve", label: "Resolve" },
  { value: "put-back", label: "Put back" },
] as const;

type Action = (typeof IMPORTED_ACTIONS)[number]["value"];

const IMPORTED_HINTS = {
  replay: "Sends the original bytes. A second replay would send them again.",
  resolve: "Nothing is sent. The dead letter is closed.",
  "put-back": "Returns the message to its dead-letter queue. The source must be paused.",
} satisfies Record<Action, string>;

interface ReplayButtonSpec {
  readonly kind: "danger" | "plain";
  readonly label: string;
  readonly hint: string;
}

const REPLAY: ReplayButtonSpec = {
  kind: "danger",
  label: "Replay 1 dead letter",
  hint: "Replays the original bytes with the same id; a second replay has no effect.",
};

const REPLAY_BY_REASON: Readonly<Record<string, ReplayButtonSpec>> = {
  unknown_outcome: {
    kind: "danger",
    label: "Run the compensation",
    hint: "Its success resolves the dead letter.",
  },
  // This button is styled as secondary, because the recommended action is to supply the call's result manually.
  unstorable_result: {
    kind: "plain",
    label: "Call the service again",
    hint: "Uses the same idempotency key.",
  },
  unused_event: { ...REPLAY, hint: "Delivers the event to the instance again." },
};

/**
 * The reason field and the confirm button for replaying or resolving, which cannot be undone. The Enter key never
 * confirms.
 */
export function ReplayForm(props: {
  readonly letter: Letter;
  readonly dryRun: DryRun;
  readonly mayResolve: boolean;
  readonly reasonRef: Ref<HTMLTextAreaElement>;
}) {
  const { letter, dryRun, mayResolve, reasonRef } = props;
  const trpc = useTRPC();
  const [way, setWay] = useState<Action>("replay");
  const [reason, setReason] = useState("");
  const [outcome, focusOutcome] = useFocusFallback();
  const replay = useMutation(trpc.deadLetters.replay.mutationOptions());
  const resolve = useMutation(trpc.deadLetters.resolve.mutationOptions());
  const putBack = useMutation(trpc.deadLetters.putBack.mutationOptions());
  const isImported = letter.source === "external";
  const button = REPLAY_BY_REASON[letter.reason] ?? REPLAY;
  const [submitted, setSubmitted] = useState(way); // the last submitted action, regardless of which is selected now
  const last = { replay, resolve, "put-back": putBack }[submitted];
  const answer = useCommand(letter.id, last.data);
  const isInFlight = last.isPending || (answer !== undefined && !hasEnded(answer));
  const hasFailedAgain =
    submitted === "replay" &&
    closesLetter(answer) &&
    letter.replay?.state === "failed-again" &&
    answer !== undefined &&
    letter.replay.sentAt >= answer.requestedAt;
  const isOpen = letter.resolvedAt === null && (hasFailedAgain || !closesLetter(answer));
  const obstacle = replayDisabledReason({ way, reason, dryRun, isInFlight });
  const start = () => {
    focusOutcome();
    setSubmitted(way);
    if (way === "replay") replay.mutate({ id: letter.id, reason, force: dryRun.force });
    else if (way === "put-back") putBack.mutate({ id: letter.id, reason, dryRun: false });
    else resolve.mutate({ id: letter.id, reason });
  };
  if (!isOpen && !isInFlight && answer === undefined && last.error === null) return null;
  return (
    <section
      {...outcome}
      aria-label="Replay or resolve"
      className="flex-none border-t border-line bg-surface-2 px-3.5 pt-3 pb-3.5"
    >
      {hasFailedAgain ? (
        <Note kind="bad" className="mb-2.5" title="Sent, and failed again.">
          {letter.replay?.detail} <Time at={letter.lastSeenAt} className="text-ink-3" />
        </Note>
      ) : (
        <Result answer={answer} isPending={last.isPending} error={last.error} />
      )}
      {isOpen && (
        <>
          {mayResolve && (
            <Segmented
              label="Action"
              value={way}
              options={isImported ? IMPORTED_ACTIONS : ACTIONS}
              onChange={setWay}
              fill
              className="mb-2.5"
            />
          )}
          <ReasonField ref={reasonRef} value={reason} onChange={setReason} />
          {way === "replay" && <Force dryRun={dryRun} />}
          {way === "resolve" && resolutionWarning(letter.reason) && (
            <Note kind="warn" className="mt-2.5">
              {resolutionWarning(letter.reason)}
            </Note>
          )}
          <div className="mt-2.5 flex items-center gap-2.5 max-narrow:flex-wrap">
            {way === "replay" ? (
              <Button
                kind={button.kind}
                glyph="replay"
                disabled={obstacle !== undefined}
                onClick={start}
              >
                {button.label}
              </Button>
            ) : (
              <Button glyph="check" disabled={obstacle !== undefined} onClick={start}>
                {way === "put-back" ? "Put back" : "Resolve"} 1 dead letter
              </Button>
            )}
            <span className="text-12 leading-4 text-ink-3">
              {obstacle ??
                (isImported ? IMPORTED_HINTS[way] : undefined) ??
                (way === "replay" ? button.hint : "Nothing is sent. The dead letter is closed.")}
            </span>
          </div>
        </>
      )}
    </section>
  );
}

const CLOSING = new Set(["processed", "duplicate"]);

/**
 * Whether a command resolved its dead letter. The command's result shows this slightly before the dead letter's own
 * query does.
 */
function closesLetter(answer: CommandAnswer | undefined): boolean {
  return answer?.status === "done" && CLOSING.has(answer.report?.outcome ?? "");
}

/**
 * The force checkbox, offered only if forcing would override the dry run's refusal. Toggling it repeats the dry run.
 */
function Force({ dryRun }: { readonly dryRun: DryRun }) {
  const report = dryRun.answer?.report;
  if (!dryRun.force && !(report && isForcible(report))) return null;
  return (
    <Checkbox
      className="mt-2"
      label="Force: replay despite the failed check. The dry run above shows the result."
      checked={dryRun.force}
      onChange={(event) => dryRun.run(event.target.checked)}
    />
  );
}

function Result(props: {
  readonly answer: CommandAnswer | undefined;
  readonly isPending: boolean;
  readonly error: unknown;
}) {
  const { answer, isPending, error } = props;
  if (error !== null && error !== undefined) {
    return <MutationErrorNote className="mb-2.5" title="The request was rejected." error={error} />;
  }
  if (answer === undefined)
    return isPending ? <Note kind="info" className="mb-2.5" title="In progress." /> : null;
  const { report, status, finishedAt, requestedAt, kind } = answer;
  if (status === "failed") {
    return (
      <Note kind="bad" className="mb-2.5" title="The command failed.">
        {sentence((report?.refusals ?? []).join("; "))}
      </Note>
    );
  }
  if (!report) {
    return (
      <Note kind="warn" className="mb-2.5" title="Waiting for a worker.">
        Requested <Time at={requestedAt} show="age" />; it runs as soon as a worker is available.
      </Note>
    );
  }
  if (kind === "resolve") {
    return (
      <Note kind="good" className="mb-2.5" title="Resolved without a replay.">
        <Time at={finishedAt ?? requestedAt} />
      </Note>
    );
  }
  const { title, detail, tone } = verdictOf(report);
  const noteKind = {
    green: "good",
    teal: "info",
    amber: "warn",
    red: "bad",
    plain: "info",
  } as const;
  return (
    <Note kind={noteKind[tone]} className="mb-2.5" title={`${title}.`}>
      {detail} <Time at={finishedAt ?? requestedAt} className="text-ink-3" />
    </Note>
  );
}
