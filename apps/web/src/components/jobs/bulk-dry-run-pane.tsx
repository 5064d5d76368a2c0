import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { countFinishedItems } from "@/lib/job-start.ts";
import { paths } from "@/lib/paths.ts";
import { sentence } from "@/lib/sentence.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { DryRunWarnings } from "@/ui/dry-run-warnings.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import { DryRunSection } from "../command/form-frame.tsx";
import {
  type Job,
  type JobSelection,
  outcomeLines,
  reasonWarnings,
  relayDeliveryWarning,
} from "./bulk-format.ts";
import { ImportedNote } from "./imported-note.tsx";
import { itemNoun } from "./instance-job-format.ts";
import { itemDetails } from "./job-format.ts";
import { actionOf } from "./job-words.ts";
import { SucceededOffer } from "./next-job.tsx";
import { ShareList } from "./share-list.tsx";

const REASONS_SHOWN = 5;
const ITEMS_SAMPLED = 100;
const REFRESH_MS = 1_000;

/** The progress and outcomes of a selection's bulk dry run. */
export function BulkDryRunPane(props: {
  readonly selection: JobSelection;
  readonly dryRunJob: Job | undefined;
  readonly error: unknown;
  readonly onAgain: () => void;
}) {
  const { selection, dryRunJob, error, onAgain } = props;
  return (
    <DryRunSection
      heading={
        <>Dry run {dryRunJob && <Time at={dryRunJob.createdAt} className="font-normal" />}</>
      }
      onAgain={error || (dryRunJob && dryRunJob.state !== "running") ? onAgain : undefined}
    >
      <div className="px-3.5 py-2.5">
        {error !== null && error !== undefined && (
          <Note kind="bad" className="mb-2.5" title="The dry run could not be started.">
            {sentence(messageOf(error))}. Nothing was changed.
          </Note>
        )}
        {dryRunJob ? (
          <DryRunOutcomes job={dryRunJob} reasons={selection.reasons}>
            <SucceededOffer job={dryRunJob} className="mt-3" />
          </DryRunOutcomes>
        ) : (
          <p className="text-12 text-ink-3">
            {selection.letters === 0 ? "The selection is empty." : "Waiting for a worker…"}
          </p>
        )}
        <SelectionWarnings selection={selection} />
      </div>
    </DryRunSection>
  );
}

/** What a replay's dry run cannot show about these kinds of dead letter. */
export function SelectionWarnings({ selection }: { readonly selection: JobSelection }) {
  if (selection.kind !== "replay") return null;
  const deliveryWarning = relayDeliveryWarning(selection);
  return (
    <>
      {actionOf(selection) !== "undo-step" &&
        reasonWarnings(selection).map((warning) => (
          <Note key={warning} kind={selection.reasons ? "warn" : "info"} className="mt-3">
            {warning}
          </Note>
        ))}
      {deliveryWarning && (
        <Note kind="info" className="mt-3">
          {deliveryWarning}
        </Note>
      )}
      <ImportedNote kinds={selection.kinds} />
    </>
  );
}

/** A dry run's outcomes, calls and warnings, for the requester and the approver alike. */
export function DryRunOutcomes(props: {
  readonly job: Job;
  readonly reasons: JobSelection["reasons"];
  readonly children?: ReactNode;
}) {
  const { job, reasons, children } = props;
  const lines = outcomeLines(job, reasons);
  const ended = countFinishedItems(job);
  const failed = job.failed + job.held + job.skipped;
  return (
    <>
      <p role="status" className="text-12 text-ink-3">
        {ended < job.letters
          ? `${formatCount(ended)} of ${formatPlural(job.letters, itemNoun(job))} checked${job.state === "running" ? "…" : ""}`
          : `${formatPlural(ended, itemNoun(job))} checked; nothing was changed`}
      </p>
      <ShareList
        shares={[...lines, { label: "not checked yet", count: job.letters - ended, tone: "faint" }]}
      />
      {failed > 0 && <FailureReasons job={job} count={failed} />}
      {children}
      {job.state === "done" && <Summary job={job} />}
    </>
  );
}

/** What a finished dry run would call, and its warnings. */
function Summary({ job }: { readonly job: Job }) {
  const query = useQuery(useTRPC().replayJobs.summary.queryOptions({ id: job.id }));
  const summary = query.data;
  if (summary) {
    const calls = summary.calls?.map(({ name, count }) => `${name} (${formatCount(count)})`);
    const part =
      summary.letters < job.letters ? `, for the first ${formatCount(summary.letters)}` : "";
    return (
      <>
        {calls && actionOf(job) !== "ask-now" && (
          <p className="mt-2 text-12 wrap-anywhere">
            Would {job.kind === "undo" ? "first call" : "call"}{" "}
            <b className="font-strong">{calls.join(", ")}</b>
            {part}. A dry run cannot tell whether a call succeeds.
          </p>
        )}
        <DryRunWarnings job={{ ...job, summary }} className="mt-3" />
      </>
    );
  }
  return (
    query.isError && (
      <p role="alert" className="mt-2 text-12 text-red">
        The warnings could not be loaded: {messageOf(query.error)}.
      </p>
    )
  );
}

/** The most common failure reasons among the first failed items. */
function FailureReasons({ job, count }: { readonly job: Job; readonly count: number }) {
  const trpc = useTRPC();
  const query = useLiveQuery(
    trpc.replayJobs.items.queryOptions({
      id: job.id,
      which: "notThrough",
      limit: ITEMS_SAMPLED,
    }),
    { deadLetters: true },
    { intervalMs: REFRESH_MS },
  );
  const reasonCounts = new Map<string, number>();
  for (const item of query.data ?? []) {
    const words = itemDetails(item) ?? item.outcome ?? "not specified";
    reasonCounts.set(words, (reasonCounts.get(words) ?? 0) + 1);
  }
  const first = [...reasonCounts].sort(([, one], [, other]) => other - one).slice(0, REASONS_SHOWN);
  return (
    <div className="mt-2 text-12">
      {query.isError && (
        <p role="alert" className="text-red">
          The failure details could not be {query.data ? "refreshed" : "loaded"}:{" "}
          {messageOf(query.error)}.
        </p>
      )}
      <ul className="text-ink-2">
        {first.map(([why]) => (
          <li key={why} className="line-clamp-3 py-0.5 wrap-anywhere" title={why}>
            {sentence(why)}
          </li>
        ))}
      </ul>
      <ButtonLink
        size="sm"
        kind="ghost"
        after="arrow"
        className="mt-1"
        href={paths.replayJob(job.id, { which: "notThrough" })}
      >
        {count === 1 ? `This ${itemNoun(job)}` : `These ${formatPlural(count, itemNoun(job))}`}
      </ButtonLink>
    </div>
  );
}
