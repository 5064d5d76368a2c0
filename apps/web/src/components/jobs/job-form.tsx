import { mixedEvidenceText } from "@sagascope/core/internal/reasons";
import { actionWords } from "@sagascope/core/internal/words";
import { skipToken, useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { type ReactNode, useState } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { parseJobPacing, TYPED_ABOVE } from "@/lib/job-start.ts";
import { paths } from "@/lib/paths.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useApproval } from "@/trpc/use-approval.ts";
import { type Permission, useHasPermission, useIsLimitedRole } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { KeyValues } from "@/ui/card.tsx";
import { CommandBlock } from "@/ui/command-block.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import { IdText } from "@/ui/id-text.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { DEFAULT_PACE, PaceFields } from "@/ui/pace-fields.tsx";
import { Confirmation, FormFrame } from "../command/form-frame.tsx";
import { BulkDryRunPane } from "./bulk-dry-run-pane.tsx";
import {
  bulkDisabledReason,
  bulkReplayCliCommand,
  type Job,
  type JobSelection,
  resolveWarning,
} from "./bulk-format.ts";
import { isInstanceJob } from "./instance-job-format.ts";
import { actionOf, actionTitle, doneLabel, parametersOf, type Worded } from "./job-words.ts";
import { useBulkDryRun } from "./use-bulk-dry-run.ts";

const SECOND_MS = 1_000;
const NAME_MAX = 200;

type Consent = Partial<
  Record<"typed" | "assignee", string> & Record<"force" | "includeOldKeys", boolean>
>;

interface JobFormProps {
  readonly selection: JobSelection;
  /** The most items for which the count need not be typed. */
  readonly typedAbove?: number;
  readonly onClose: () => void;
  /** By default, the job's page opens. */
  readonly onStarted?: (job: Job) => void;
  /** Called once an action that needs no job has been applied. */
  readonly onApplied?: () => void;
  /** Whether the focus stays where it is, as in a radio group whose choice has opened the form. */
  readonly leavesFocus?: boolean;
  /** What is selected. */
  readonly children?: ReactNode;
}

/** The permissions for a bulk action's dry run and for its start. */
export function permissionsOf({
  kind,
}: Pick<JobSelection, "kind">): readonly [Permission, Permission] {
  if (isInstanceJob({ kind })) return ["operate", "operate"];
  return ["dryRun", kind === "replay" || kind === "lookup" ? "replay" : "resolve"];
}

/** Whether a bulk action can reach a saga or a service, and so is confirmed beside its dry run. */
export function hasDryRun(selection: Worded): boolean {
  return !["resolve", "assign", "archive", "restore"].includes(actionOf(selection));
}

/** The form of every bulk action, on a frozen selection of dead letters or instances. A new selection keeps the typed reason. */
export function JobForm(props: JobFormProps) {
  const { selection, typedAbove = TYPED_ABOVE, onClose, onStarted, onApplied, children } = props;
  const { id: selectionId, hash, letters, kind } = selection;
  const trpc = useTRPC();
  const client = useTRPCClient();
  const router = useRouter();
  const [toDryRun, toStart] = permissionsOf(selection);
  const needsDryRun = hasDryRun(selection);
  const mayDryRun = useHasPermission(toDryRun) && needsDryRun;
  const isOutOfScope = useIsLimitedRole() && kind === "assign";
  const mayStart = useHasPermission(toStart) && !isOutOfScope;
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
  const [reason, setReason] = useState("");
  // The count and the options confirm one selection, so another never inherits them.
  const [given, setGiven] = useState<Consent & { readonly selectionId?: string }>({});
  const consent = given.selectionId === selectionId ? given : {};
  const give = (more: Consent): void => setGiven({ ...consent, ...more, selectionId });
  const {
    typed = "",
    assignee = "",
    force = origin.data?.force ?? false,
    includeOldKeys = false,
  } = consent;
  const options = { force, includeOldKeys };
  const { dryRunJob, started, error, rehearse } = useBulkDryRun(
    selection,
    options,
    mayDryRun && !origin.isLoading,
  );
  const approval = useApproval();
  const numbers = parseJobPacing(pace);
  const refresh = useReadAgain(trpc.deadLetters.pathFilter());
  const start = useMutation({
    /** @returns the job, or what an action without one has done */
    async mutationFn(name: string): Promise<Job | string> {
      const frozen = { selectionId, hash, reason };
      if (kind === "assign") {
        const { length } = await client.deadLetters.assignSelection.mutate({
          ...frozen,
          assignee: name || undefined,
        });
        return `${formatPlural(length, "cause")} now ${name ? `assigned to ${name}` : "unassigned"}.`;
      }
      if (kind === "archive" || kind === "restore") {
        const { length } = await client.deadLetters[kind].mutate(frozen);
        onApplied?.();
        const rest =
          length < letters ? " The others already had that status, or have reopened." : "";
        return `${formatPlural(length, "dead letter")} ${doneLabel({ kind, dryRun: false })}.${rest}`;
      }
      const input = { ...frozen, ...approval.input };
      if (kind === "resolve") return client.replayJobs.resolve.mutate(input);
      return isInstanceJob(selection)
        ? client.instanceJobs.start.mutate({ ...input, ...numbers, includeOldKeys })
        : client.replayJobs.start.mutate({ ...input, ...numbers, ...options });
    },
    onSuccess(job) {
      if (typeof job === "string") return refresh();
      return onStarted ? onStarted(job) : router.push(paths.replayJob(job.id));
    },
    onError: approval.onError,
  });
  const result = typeof start.data === "string" && start.data;
  // An undo or a resolution is an answer too.
  const mixed = kind === "lookup" ? undefined : mixedEvidenceText(parametersOf(selection).evidence);
  const obstacle =
    (mixed && "Filter the list by evidence first.") ??
    (result && start.variables === assignee.trim() ? "Done." : undefined) ??
    bulkDisabledReason({
      ...{ needsDryRun, typedAbove, reason, typed, dryRunJob },
      selection: { purpose: kind, letters },
      numbersFit: numbers !== undefined,
      isPending: start.isPending || (start.isSuccess && !result),
    });
  const title = actionTitle({
    ...selection,
    letters: letters - (dryRunJob?.outcomes.old_key ?? 0),
  });
  const isJob = needsDryRun || kind === "resolve";
  const failure = approval.failureOf(start.error);
  const warning = actionOf(selection) === "resolve" && resolveWarning(selection);
  const command = bulkReplayCliCommand(selection, pace, includeOldKeys);
  // The dry run and the fields describe a start, which is no longer possible.
  if (started && !start.isPending && !start.isSuccess) return <Started job={started} />;
  const footer = mayStart ? (
    <Confirmation
      action={kind}
      verb={(isJob && approval.label) || `${title}${force ? ", forced" : ""}`}
      // `autoFocus` works if the form mounts after its dialog has opened, and `data-first` if both mount together.
      reason={{
        value: reason,
        onChange: setReason,
        autoFocus: !props.leavesFocus && kind !== "assign",
        "data-first": true,
      }}
      obstacle={obstacle}
      onConfirm={() => start.mutate(assignee.trim())}
      onClose={onClose}
    >
      {letters > typedAbove && (
        <TextField
          label={`Type ${letters} to confirm`}
          className="w-56"
          inputMode="numeric"
          autoComplete="off"
          value={typed}
          onChange={({ target }) => give({ typed: target.value })}
        />
      )}
      {failure !== null && <MutationErrorNote title="The request was rejected." error={failure} />}
    </Confirmation>
  ) : (
    <Note kind="info" title={mayDryRun ? "You can only run a dry run." : undefined}>
      {isOutOfScope
        ? "Your role is limited to some machines, so it can assign only one cause at a time."
        : `Your role lacks the ${toStart} permission.`}
    </Note>
  );
  return (
    <FormFrame
      isWide
      isSent={start.isSuccess}
      footer={footer}
      dryRun={
        needsDryRun && (
          <BulkDryRunPane
            selection={selection}
            dryRunJob={dryRunJob}
            error={error}
            onAgain={rehearse}
          />
        )
      }
    >
      {mixed && (
        <Note kind="warn" title={`Their evidence differs: ${mixed}.`}>
          No one answer fits them all.
        </Note>
      )}
      {result && <Note kind="good" title={result} />}
      <p>{actionWords(actionOf(selection)).description}</p>
      {children}
      {warning && <Note kind={selection.reasons ? "warn" : "info"}>{warning}</Note>}
      {kind === "assign" && (
        <TextField
          label="Assignee"
          autoFocus
          data-first
          hint="leave empty to unassign"
          value={assignee}
          maxLength={NAME_MAX}
          onChange={({ target }) => give({ assignee: target.value })}
        />
      )}
      {(includeOldKeys || dryRunJob?.outcomes.old_key !== undefined) && (
        <Checkbox
          label="The provider has no record of the calls with expired keys: send them again. One that did take effect is applied twice. A key past a declared keyLifetimeMs is still left out."
          checked={includeOldKeys}
          onChange={(event) => give({ includeOldKeys: event.target.checked })}
        />
      )}
      {needsDryRun && kind !== "resolve" && (
        <details>
          <summary className="w-fit cursor-pointer py-1 text-12 text-ink-2">Advanced</summary>
          <div className="mt-2 grid items-end gap-2.5 drawer:grid-cols-3">
            <PaceFields value={typedPace} onChange={setPace} />
          </div>
          <p className="mt-1.5 text-12 text-ink-3">
            {numbers?.ratePerSecond &&
              `About ${formatDuration((letters / numbers.ratePerSecond) * SECOND_MS)}. `}
            The canary runs first, and the job pauses if it fails. Whatever is settled meanwhile is
            skipped.
          </p>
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
              onChange={(event) => give({ force: event.target.checked })}
            />
          )}
          <KeyValues className="my-2" entries={[["hash", <IdText key="hash" id={hash} />]]} />
          <CommandBlock label="Copy the command" command={command} />
        </details>
      )}
    </FormFrame>
  );
}

function Started({ job }: { readonly job: Job }) {
  return (
    <Note
      kind="info"
      className="m-5"
      title={`${job.actor} has ${job.state === "done" ? "run" : "started"} this job already.`}
    >
      <Link href={paths.replayJob(job.id)} className="link">
        Open the job
      </Link>
    </Note>
  );
}
