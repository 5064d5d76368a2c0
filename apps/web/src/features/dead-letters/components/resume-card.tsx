import { useMutation } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { sentence } from "@/lib/sentence.ts";
import { useFocusFallback } from "@/lib/use-focus-fallback.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { hasEnded } from "@/trpc/use-command-status.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { TextField } from "@/ui/field.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { Time } from "@/ui/time.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { resolutionWarning } from "../letter-format.ts";
import { type CommandAnswer, verdictOf } from "../report-format.ts";
import { useCommand } from "../use-command.ts";
import { type Resume, useResume } from "../use-resume.ts";
import { Resolved } from "./replay-notes.tsx";
import { ReportView } from "./report-view.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

const ACTIONS = [
  { value: "resume", label: "Resume the instance" },
  { value: "resolve", label: "Resolve without resuming" },
] as const;

/**
 * Replaces the replay card for a dead letter captured from a chart state, which has no envelope to replay. Its instance
 * is resumed instead, from just before the failure or from an earlier step.
 */
export function ResumeCard(props: {
  readonly letter: Letter;
  /** The user's permissions; undefined while they load. */
  readonly permissions: readonly string[] | undefined;
  readonly roleName: string | undefined;
}) {
  const { letter, permissions, roleName } = props;
  const may = (permission: string) => permissions?.includes(permission) ?? false;
  const isOpen = letter.resolvedAt === null;
  const [revision, setRevision] = useState("");
  const dry = useResume(letter, true);
  const reason = useRef<HTMLTextAreaElement>(null);
  const from = parseRevision(revision);
  const { run } = dry;
  const ask = () => run({ revision: from.value });
  const isWanted = isOpen && may("operate");
  useOnceFor(isWanted ? letter.id : undefined, () => run({}));
  useKeys(
    isWanted
      ? [
          { keys: "d", label: "dry run", group: "Dead letter", run: ask },
          { keys: "r", label: "resume…", group: "Dead letter", run: () => reason.current?.focus() },
        ]
      : [],
  );
  return (
    <Card label="Replay" className="flex min-h-0 flex-col overflow-hidden">
      <CardHeader title="Dry run" sub="of resuming the instance; nothing is changed">
        {isWanted && (
          <Button size="sm" glyph="flask" onClick={ask} disabled={dry.isRunning || !from.fits}>
            {dry.answer ? "Run again" : "Run"}
          </Button>
        )}
      </CardHeader>
      <div className="min-h-0 flex-1 overflow-y-auto">
        {permissions !== undefined && !may("operate") && isOpen ? (
          <MissingPermission className="m-3.5" roleName={roleName} action="act on instances" />
        ) : (
          <DryRun dry={dry} letter={letter} />
        )}
      </div>
      {may("operate") && (
        <ResumeForm
          letter={letter}
          dry={dry}
          revision={revision}
          setRevision={setRevision}
          from={from}
          mayResolve={may("resolve")}
          reasonRef={reason}
        />
      )}
    </Card>
  );
}

function DryRun({ dry, letter }: { readonly dry: Resume; readonly letter: Letter }) {
  // A dry run is irrelevant once the dead letter is resolved.
  if (letter.resolvedAt !== null) return <Resolved letter={letter} />;
  if (dry.error !== null && dry.error !== undefined) {
    return (
      <Note kind="bad" className="m-3.5" title="The dry run could not be started.">
        {sentence(messageOf(dry.error))}. Nothing was changed.
      </Note>
    );
  }
  if (dry.report) {
    return (
      <>
        <VerdictBanner verdict={verdictOf(dry.report)} />
        <ReportView report={dry.report} waiting={letter.waiting} />
      </>
    );
  }
  if (dry.answer?.status === "waiting") {
    return (
      <Note kind="warn" className="m-3.5" title="Waiting for a worker.">
        Only workers can run this machine’s code. The result will appear here.
      </Note>
    );
  }
  if (dry.isRunning) return <LoadingState label="Running the dry run" rows={6} />;
  if (dry.answer === undefined) return null;
  return (
    <Note kind="bad" className="m-3.5" title="The dry run failed.">
      The worker returned no report. Nothing was changed.
    </Note>
  );
}

interface Revision {
  readonly value: number | undefined;
  readonly fits: boolean;
}

/** Parses the revision field. An empty field means resuming from just before the failure. */
function parseRevision(text: string): Revision {
  if (text.trim() === "") return { value: undefined, fits: true };
  const value = Number(text);
  return { value, fits: Number.isSafeInteger(value) && value >= 1 };
}

function ResumeForm(props: {
  readonly letter: Letter;
  readonly dry: Resume;
  readonly revision: string;
  readonly setRevision: (revision: string) => void;
  readonly from: Revision;
  readonly mayResolve: boolean;
  readonly reasonRef: React.Ref<HTMLTextAreaElement>;
}) {
  const { letter, dry, revision, setRevision, from, mayResolve, reasonRef } = props;
  const trpc = useTRPC();
  const [way, setWay] = useState<"resume" | "resolve">("resume");
  const [submitted, setSubmitted] = useState(way); // the last submitted action, regardless of which is selected now
  const [reason, setReason] = useState("");
  const [outcome, focusOutcome] = useFocusFallback();
  const real = useResume(letter, false);
  const resolve = useMutation(trpc.deadLetters.resolve.mutationOptions());
  const resolution = useCommand(letter.id, resolve.data);
  const isResolving = resolve.isPending || (resolution !== undefined && !hasEnded(resolution));
  const isInFlight = real.isRunning || isResolving;
  const obstacle = disabledReason({ way, reason, dry, from, isInFlight });
  const error = submitted === "resume" ? real.error : resolve.error;
  const answer = submitted === "resume" ? real.answer : resolution;
  const isOpen = letter.resolvedAt === null;
  if (!isOpen && !isInFlight && answer === undefined && !error) return null;
  const start = () => {
    focusOutcome();
    setSubmitted(way);
    if (way === "resume") real.run({ revision: from.value, reason });
    else resolve.mutate({ id: letter.id, reason });
  };
  return (
    <section
      {...outcome}
      aria-label="Replay or resolve"
      className="flex-none border-t border-line bg-surface-2 px-3.5 pt-3 pb-3.5"
    >
      {error !== null && error !== undefined && (
        <MutationErrorNote className="mb-2.5" title="The request was rejected." error={error} />
      )}
      {answer && <CommandResult way={submitted} answer={answer} report={real.report} />}
      {isOpen && (
        <>
          {mayResolve && (
            <Segmented
              label="Action"
              value={way}
              options={ACTIONS}
              onChange={setWay}
              fill
              className="mb-2.5"
            />
          )}
          {way === "resume" && (
            <TextField
              label="From revision"
              hint="defaults to just before the failure; rerun the dry run after changing it"
              inputMode="numeric"
              autoComplete="off"
              className="mb-2.5"
              value={revision}
              error={from.fits ? undefined : "a whole number from 1"}
              onChange={(event) => setRevision(event.target.value)}
            />
          )}
          <ReasonField ref={reasonRef} value={reason} onChange={setReason} />
          {way === "resolve" && (
            <Note kind="warn" className="mt-2.5">
              {resolutionWarning("dead_letter_state")}
            </Note>
          )}
          <div className="mt-2.5 flex items-center gap-2.5">
            <Button
              kind={way === "resume" ? "danger" : "plain"}
              glyph={way === "resume" ? "replay" : "check"}
              disabled={obstacle !== undefined}
              onClick={start}
            >
              {way === "resume" ? "Resume 1 instance" : "Resolve 1 dead letter"}
            </Button>
            <span className="text-12 leading-4 text-ink-3">
              {obstacle ?? (way === "resume" ? "Retries the failed step." : "Nothing is sent.")}
            </span>
          </div>
        </>
      )}
    </section>
  );
}

/** Shows the command's result, or that the command is still pending or returned no report. */
function CommandResult(props: {
  readonly way: "resume" | "resolve";
  readonly answer: Pick<CommandAnswer, "status" | "requestedAt" | "finishedAt">;
  /** Only a resume command has a report; a resolve command has none. */
  readonly report: Resume["report"];
}) {
  const { way, answer, report } = props;
  if (!hasEnded(answer)) {
    return (
      <Note kind="warn" className="mb-2.5" title="Waiting for a worker.">
        Requested <Time at={answer.requestedAt} show="age" />; it runs as soon as a worker is
        available.
      </Note>
    );
  }
  if (way === "resolve" && answer.status === "done") {
    return (
      <Note kind="good" className="mb-2.5" title="Resolved without resuming.">
        <Time at={answer.finishedAt ?? answer.requestedAt} />
      </Note>
    );
  }
  if (way === "resolve" || report === undefined) {
    return (
      <Note kind="bad" className="mb-2.5" title="The command failed.">
        The worker returned no report.
      </Note>
    );
  }
  const { title, detail, tone } = verdictOf(report);
  return (
    <Note
      kind={tone === "red" ? "bad" : tone === "green" ? "good" : "info"}
      className="mb-2.5"
      title={`${title}.`}
    >
      {detail}
    </Note>
  );
}

function disabledReason(form: {
  readonly way: "resume" | "resolve";
  readonly reason: string;
  readonly dry: Resume;
  readonly from: Revision;
  readonly isInFlight: boolean;
}): string | undefined {
  const { way, reason, dry, from, isInFlight } = form;
  if (isInFlight) return "In progress.";
  if (way === "resume") {
    if (!from.fits) return "The revision is invalid.";
    if (dry.isRunning || dry.report === undefined) return "Waiting for the dry run.";
    if (dry.askedRevision !== from.value) return "Run the dry run for this revision first.";
    if (dry.report.outcome === "refused") return "The dry run was refused.";
  }
  return reason.trim() === "" ? "Enter a reason." : undefined;
}
