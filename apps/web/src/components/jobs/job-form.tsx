import { skipToken, useMutation, useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { type ReactNode, useState } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { parseJobPacing } from "@/lib/job-start.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useApproval } from "@/trpc/use-approval.ts";
import { type Permission, useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { KeyValues } from "@/ui/card.tsx";
import { CommandBlock } from "@/ui/command-block.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { DEFAULT_PACE, PaceFields } from "@/ui/pace-fields.tsx";
import { BulkDryRunPane } from "./bulk-dry-run-pane.tsx";
import {
  bulkDisabledReason,
  bulkReplayCliCommand,
  type Job,
  type JobSelection,
} from "./bulk-format.ts";
import { ConsentFields } from "./consent-fields.tsx";
import { DialogFoot } from "./dialog-foot.tsx";
import { isInstanceJob } from "./instance-job-format.ts";
import { actionTitle } from "./job-words.ts";
import { useBulkDryRun } from "./use-bulk-dry-run.ts";
import { useConsent } from "./use-consent.tsx";

const SECOND_MS = 1_000;

interface JobFormProps {
  readonly selection: JobSelection;
  /** The most items for which the count need not be typed. */
  readonly typedAbove?: number;
  readonly onClose: () => void;
  /** By default, the job's page opens. */
  readonly onStarted?: (job: Job) => void;
  /** What is selected. */
  readonly children?: ReactNode;
}

/** The permissions for a job's dry run and for its start. */
export function permissionsOf({ kind }: Pick<Job, "kind">): readonly [Permission, Permission] {
  if (isInstanceJob({ kind })) return ["operate", "operate"];
  return ["dryRun", kind === "resolve" ? "resolve" : "replay"];
}

/** Starts a job on a frozen selection of dead letters or instances. The form is always shown beside its dry run. */
export function JobForm({ selection, typedAbove, onClose, onStarted, children }: JobFormProps) {
  const { id: selectionId, hash, letters, kind } = selection;
  const trpc = useTRPC();
  const client = useTRPCClient();
  const router = useRouter();
  const [toDryRun, toStart] = permissionsOf(selection);
  const mayDryRun = useHasPermission(toDryRun);
  const mayStart = useHasPermission(toStart);
  const [typedPace, setPace] = useState(DEFAULT_PACE);
  const [canaryWait, setCanaryWait] = useState("30");
  // A large or varied selection does not list all of its kinds of dead letter, so assume that it may contain imported
  // messages.
  const mayHaveImported =
    selection.moreKinds || (selection.kinds?.some(({ source }) => source === "external") ?? true);
  const pace = mayHaveImported ? { ...typedPace, canaryWait } : typedPace;
  // If the selection consists of dead letters that succeeded in a forced dry run, the force option is on by default.
  const { succeededIn } = selection.filter ?? {};
  const origin = useQuery(
    trpc.replayJobs.get.queryOptions(
      typeof succeededIn === "string" ? { id: succeededIn } : skipToken,
    ),
  );
  const [chosenForce, setForce] = useState<boolean>();
  const force = chosenForce ?? origin.data?.force ?? false;
  const [consent, setConsent] = useConsent();
  const [includeOldKeys, setIncludeOldKeys] = useState(false);
  const { dryRunJob, running, error, rehearse } = useBulkDryRun(selection, {
    force,
    includeOldKeys,
    isWanted: mayDryRun && !origin.isLoading,
  });
  const approval = useApproval();
  const numbers = parseJobPacing(pace);
  const start = useMutation({
    mutationFn: () => {
      const input = { selectionId, hash, reason: consent.reason, ...approval.input };
      if (kind === "resolve") return client.replayJobs.resolve.mutate(input);
      return isInstanceJob(selection)
        ? client.instanceJobs.start.mutate({ ...input, ...numbers, includeOldKeys })
        : client.replayJobs.start.mutate({ ...input, ...numbers, force, includeOldKeys });
    },
    onSuccess: (job) => (onStarted ? onStarted(job) : router.push(paths.replayJob(job.id))),
    onError: approval.onError,
  });
  const obstacle =
    running !== undefined
      ? "A job is already running on this selection."
      : bulkDisabledReason({
          selection: { purpose: kind, letters },
          needsDryRun: true,
          typedAbove,
          ...consent,
          dryRunJob,
          numbersFit: numbers !== undefined,
          isPending: start.isPending || start.isSuccess,
        });
  const acted = { ...selection, letters: letters - (dryRunJob?.outcomes.old_key ?? 0) };
  const command = bulkReplayCliCommand(selection, pace, includeOldKeys);
  return (
    <>
      <div className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto narrow:grid-cols-2">
        <div className="min-w-0 px-5 py-4">
          {running && <Running job={running} />}
          {children}
          {(includeOldKeys || dryRunJob?.outcomes.old_key !== undefined) && (
            <Checkbox
              className="mt-3"
              label="Also repeat keys that are more than 24 hours old. A provider that has forgotten one applies its call twice. A key past its declared lifetime is still left out."
              checked={includeOldKeys}
              onChange={(event) => setIncludeOldKeys(event.target.checked)}
            />
          )}
          {mayStart ? (
            <ConsentFields
              count={letters}
              typedAbove={typedAbove}
              value={consent}
              onChange={setConsent}
            />
          ) : (
            <Note kind="info" className="mt-3" title="You can only run a dry run.">
              Your role may not {permissionsOf(selection)[1]} dead letters.
            </Note>
          )}
          <details className="mt-3">
            <summary className="w-fit cursor-pointer py-1 text-12 text-ink-2">Advanced</summary>
            {kind !== "resolve" && (
              <>
                <div className="mt-2 grid items-end gap-2.5 drawer:grid-cols-3">
                  <PaceFields value={typedPace} onChange={setPace} />
                </div>
                <p className="mt-1.5 text-12 text-ink-3">
                  {numbers?.ratePerSecond &&
                    `About ${formatDuration((letters / numbers.ratePerSecond) * SECOND_MS)}. `}
                  The canary runs first, and the job pauses if it fails. Whatever is settled
                  meanwhile is skipped.
                </p>
              </>
            )}
            {kind === "replay" && mayHaveImported && (
              <div className="mt-2.5 grid items-end gap-2.5 narrow:grid-cols-3">
                <TextField
                  inputMode="decimal"
                  autoComplete="off"
                  label="Canary wait"
                  hint="seconds"
                  value={canaryWait}
                  onChange={(event) => setCanaryWait(event.target.value)}
                />
                <p className="text-12 text-ink-3 narrow:col-span-2">
                  Time for imported messages to fail again before the rest is sent. 0 turns it off.
                </p>
              </div>
            )}
            {kind === "replay" && (
              <Checkbox
                className="mt-2"
                label="Force: replay even if the chart changed or only the redacted data remains"
                checked={force}
                onChange={(event) => setForce(event.target.checked)}
              />
            )}
            <KeyValues className="my-2" entries={[["hash", <IdText key="hash" id={hash} />]]} />
            {command && <CommandBlock label="Copy the command" command={command} />}
          </details>
        </div>
        <BulkDryRunPane
          selection={selection}
          dryRunJob={dryRunJob}
          error={error}
          onAgain={rehearse}
        />
      </div>
      <DialogFoot obstacle={obstacle} error={approval.failureOf(start.error)} onClose={onClose}>
        {mayStart && (
          <Button
            kind="danger"
            wraps
            disabled={obstacle !== undefined}
            onClick={() => start.mutate()}
          >
            {approval.label ?? `${actionTitle(acted)}${force ? ", forced" : ""}`}
          </Button>
        )}
      </DialogFoot>
    </>
  );
}

function Running({ job }: { readonly job: Job }) {
  return (
    <Note kind="warn" className="mb-3" title={`${job.actor} has started this job already.`}>
      <Link href={paths.replayJob(job.id)} className="link">
        Open the job
      </Link>
    </Note>
  );
}
