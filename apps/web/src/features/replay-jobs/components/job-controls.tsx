import { useQueryClient } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { CHANGES, type Change, ChangeForm } from "@/components/jobs/change-form.tsx";
import { isInstanceJob } from "@/components/jobs/instance-job-format.ts";
import { describeAutoPause, type Job } from "@/components/jobs/job-format.ts";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { formatCount } from "@/lib/format-number.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import { TextField } from "@/ui/field.tsx";

/**
 * Controls to change a job's limits, and to pause, resume or cancel it. Pausing, resuming or cancelling a real job
 * requires a reason.
 */
export function JobControls(props: {
  readonly job: Job;
  readonly mayChange: boolean;
  readonly roleName: string | undefined;
}) {
  const { job, mayChange, roleName } = props;
  const [pendingChange, setPendingChange] = useState<Change>();
  const isChangeable = job.state === "running" || job.state === "paused";
  const canChange = mayChange && isChangeable;
  const toggle = job.state === "paused" ? "resume" : "pause";
  useKeys(
    canChange
      ? [
          {
            keys: "p",
            label: `${toggle} the job`,
            group: "Job",
            run: () => setPendingChange(toggle),
          },
        ]
      : [],
  );
  return (
    <Card label="Limits" className="flex-none">
      <CardHeader title="Limits" />
      <div className="px-3.5 py-2.5">
        {canChange ? <LimitsForm job={job} /> : <LimitsFacts job={job} />}
        {!mayChange && roleName !== undefined && isChangeable && (
          <MissingPermission
            className="mt-2.5"
            roleName={roleName}
            action="pause, resume or cancel this job, or change its limits"
          />
        )}
        {canChange && (
          <div className="mt-3 flex gap-2">
            <Button size="sm" onClick={() => setPendingChange(toggle)}>
              {CHANGES[toggle].label}
            </Button>
            <Button size="sm" onClick={() => setPendingChange("cancel")}>
              Cancel the job…
            </Button>
          </div>
        )}
        {canChange && pendingChange && (
          <ChangeForm
            key={pendingChange}
            job={job}
            change={pendingChange}
            onDone={() => setPendingChange(undefined)}
          />
        )}
      </div>
    </Card>
  );
}

function LimitsFacts({ job }: { readonly job: Job }) {
  return (
    <KeyValues
      entries={[
        ["rate limit", job.ratePerSecond === null ? "no limit" : `${job.ratePerSecond} per second`],
        ["concurrency", formatCount(job.parallel)],
        ["canary size", job.canary === 0 ? "none" : formatCount(job.canary)],
        ["auto-pause", describeAutoPause(job)],
      ]}
    />
  );
}

/**
 * The form for a job's rate limit and concurrency. New limits apply to the next items dispatched. Another user's
 * changes appear in the fields that this user has not edited.
 */
function LimitsForm({ job }: { readonly job: Job }) {
  const trpc = useTRPC();
  const queryClient = useQueryClient();
  const [typed, setTyped] = useState<{ readonly rate?: string; readonly parallel?: string }>({});
  const rate = typed.rate ?? (job.ratePerSecond === null ? "" : String(job.ratePerSecond));
  const parallel = typed.parallel ?? String(job.parallel);
  const setPace = useMutation(
    (isInstanceJob(job) ? trpc.instanceJobs : trpc.replayJobs).setPace.mutationOptions({
      onSuccess: (changed) =>
        queryClient.setQueryData(trpc.replayJobs.get.queryKey({ id: job.id }), changed),
    }),
  );
  const ratePerSecond = rate.trim() === "" ? null : Number(rate);
  const concurrency = Number(parallel);
  const isSame = ratePerSecond === job.ratePerSecond && concurrency === job.parallel;
  const isValid =
    (ratePerSecond === null || ratePerSecond > 0) &&
    Number.isInteger(concurrency) &&
    concurrency > 0;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setPace.mutate(
      { id: job.id, ratePerSecond, parallel: concurrency },
      { onSuccess: () => setTyped((now) => (now === typed ? {} : now)) },
    );
  };
  return (
    <form onSubmit={submit}>
      <div className="grid grid-cols-2 gap-2.5">
        <TextField
          label="Rate limit"
          hint="per second"
          placeholder="no limit"
          inputMode="decimal"
          autoComplete="off"
          value={rate}
          onChange={(event) => setTyped({ ...typed, rate: event.target.value })}
        />
        <TextField
          label="Concurrency"
          inputMode="numeric"
          autoComplete="off"
          value={parallel}
          onChange={(event) => setTyped({ ...typed, parallel: event.target.value })}
        />
      </div>
      <div className="mt-2 flex items-center gap-2.5">
        <Button size="sm" type="submit" disabled={isSame || !isValid || setPace.isPending}>
          Save limits
        </Button>
        <span className="text-12 text-ink-3">auto-pause: {describeAutoPause(job)}</span>
      </div>
      <Failure error={setPace.error} />
    </form>
  );
}

function Failure({ error }: { readonly error: unknown }) {
  if (error === null || error === undefined) return null;
  return (
    <p role="alert" className="mt-1.5 text-12 text-red">
      {messageOf(error)}
    </p>
  );
}
