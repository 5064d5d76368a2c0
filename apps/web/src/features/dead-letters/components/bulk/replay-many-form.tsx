import { skipToken, useMutation, useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { parseJobPacing } from "@/lib/job-start.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useApproval } from "@/trpc/use-approval.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { DEFAULT_PACE, PaceFields } from "@/ui/pace-fields.tsx";
import {
  bulkButtonLabel,
  bulkDisabledReason,
  bulkReplayCliCommand,
  type Job,
} from "../../bulk-format.ts";
import { useBulkDryRun } from "../../use-bulk-dry-run.ts";
import { BulkDryRunPane } from "./bulk-dry-run-pane.tsx";
import { ConsentFields } from "./consent-fields.tsx";
import { DialogFoot } from "./dialog-foot.tsx";
import { SelectionFacts } from "./selection-facts.tsx";
import type { BulkFormProps } from "./selection-form.tsx";

const SECOND_MS = 1_000;

/** The form for a bulk replay's rate, canary size and reason. It is always shown beside the selection's dry run. */
export function ReplayManyForm({ selection, onClose }: BulkFormProps) {
  const trpc = useTRPC();
  const router = useRouter();
  const mayDryRun = useHasPermission("dryRun");
  const mayReplay = useHasPermission("replay");
  const [typedPace, setPace] = useState(DEFAULT_PACE);
  const [canaryWait, setCanaryWait] = useState("30");
  // A large or varied selection does not list all of its kinds of dead letter, so assume that it may contain imported
  // messages.
  const mayHaveImported =
    selection.moreKinds || (selection.kinds?.some(({ source }) => source === "external") ?? true);
  const pace = mayHaveImported ? { ...typedPace, canaryWait } : typedPace;
  // If the selection consists of dead letters that succeeded in a forced dry run, the force option is on by default.
  const { succeededIn } = selection.filter;
  const origin = useQuery(
    trpc.replayJobs.get.queryOptions(
      typeof succeededIn === "string" ? { id: succeededIn } : skipToken,
    ),
  );
  const [chosenForce, setForce] = useState<boolean>();
  const force = chosenForce ?? origin.data?.force ?? false;
  const [consent, setConsent] = useState({ reason: "", typed: "" });
  const { dryRunJob, running, error, rehearse } = useBulkDryRun(selection, {
    force,
    isWanted: mayDryRun && !origin.isLoading,
  });
  const approval = useApproval();
  const start = useMutation(
    trpc.replayJobs.start.mutationOptions({
      onSuccess: ({ id }) => router.push(paths.replayJob(id)),
      onError: approval.onError,
    }),
  );
  const numbers = parseJobPacing(pace);
  const obstacle =
    running !== undefined
      ? "This selection is already being replayed."
      : bulkDisabledReason({
          selection,
          ...consent,
          dryRunJob,
          numbersFit: numbers !== undefined,
          isPending: start.isPending || start.isSuccess,
        });
  const { id: selectionId, hash, letters } = selection;
  const command = bulkReplayCliCommand(selection, pace);
  return (
    <>
      <div className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto narrow:grid-cols-2">
        <div className="px-5 py-4">
          {running && <Running job={running} />}
          <SelectionFacts selection={selection} />
          <div className="mt-3.5 grid items-end gap-2.5 narrow:grid-cols-3">
            <PaceFields value={typedPace} onChange={setPace} />
          </div>
          <p className="mt-1.5 text-12 text-ink-3">
            {numbers?.ratePerSecond &&
              `About ${formatDuration((letters / numbers.ratePerSecond) * SECOND_MS)}. `}
            Dead letters of one subject run in order. Pause or cancel at any time.
          </p>
          {mayHaveImported && (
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
          <Checkbox
            className="mt-2"
            label="Force: replay even if the chart changed or only the redacted data remains"
            checked={force}
            onChange={(event) => setForce(event.target.checked)}
          />
          {mayReplay ? (
            <ConsentFields selection={selection} value={consent} onChange={setConsent} />
          ) : (
            <Note kind="info" className="mt-3" title="You can only run a dry run.">
              Your role may not replay dead letters.
            </Note>
          )}
        </div>
        <BulkDryRunPane
          selection={selection}
          dryRunJob={dryRunJob}
          error={error}
          onAgain={() => rehearse(force)}
        />
      </div>
      <DialogFoot
        obstacle={obstacle}
        error={approval.failureOf(start.error)}
        onClose={onClose}
        aside={
          command && (
            <span className="mono mt-0.5 block truncate" title={command}>
              {command}
            </span>
          )
        }
      >
        {mayReplay && (
          <Button
            kind="danger"
            glyph="replay"
            disabled={obstacle !== undefined}
            onClick={() =>
              start.mutate({
                selectionId,
                hash,
                reason: consent.reason,
                force,
                ...numbers,
                ...approval.input,
              })
            }
          >
            {approval.label ?? bulkButtonLabel(selection)}
          </Button>
        )}
      </DialogFoot>
    </>
  );
}

function Running({ job }: { readonly job: Job }) {
  return (
    <Note
      kind="warn"
      className="mb-3"
      title={`${job.actor} is replaying these dead letters already.`}
    >
      <Link href={paths.replayJob(job.id)} className="link">
        Open the job
      </Link>
    </Note>
  );
}
