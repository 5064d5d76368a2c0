import { useQueryClient } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useApproval } from "@/trpc/use-approval.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader, Label } from "@/ui/card.tsx";
import { CopyButton } from "@/ui/copy-button.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { Time } from "@/ui/time.tsx";

type Erasure = NonNullable<RouterOutputs["erasure"]["get"]>;
type Plan = NonNullable<Erasure["plan"]>;

/** Shows a dry run's findings with the button that applies it, or what a finished erasure removed. */
export function ErasureReport(props: {
  readonly erasure: Erasure;
  /** Whether the form has changed since the dry run, which would then erase something else than the form shows. */
  readonly isOutdated: boolean;
}) {
  const { erasure, isOutdated } = props;
  const { plan, finishedAt } = erasure;
  // A stored erasure no longer names what remains, but the answer to its confirmation does.
  const [applied, setApplied] = useState<Erasure>();
  const { words } = finishedAt && applied?.id === erasure.id ? applied : erasure;
  return (
    <Card label={plan ? "Dry run result" : "Erasure result"}>
      <CardHeader
        title={plan ? `Dry run: ${formatPlural(plan.subjects.length, "subject")}` : "Erasure"}
        sub={plan ? `by ${erasure.createdBy}; nothing has been deleted` : undefined}
      />
      <div className="flex flex-col gap-3 p-3.5">
        {finishedAt && (
          <Note kind="good" title="Erased">
            by {erasure.erasedBy}, <Time at={finishedAt} />
          </Note>
        )}
        {words.warnings.map((warning) => (
          <Note key={warning} kind="warn">
            {warning}
          </Note>
        ))}
        <div className="grid grid-cols-1 gap-x-8 gap-y-3 text-12 leading-5 narrow:grid-cols-2">
          <div>
            <Label>{plan ? "Would be erased" : "Erased data"}</Label>
            {words.counts.length === 0 && <p>No data was found.</p>}
            <dl>
              {words.counts.map(({ label, count }) => (
                <div key={label} className="flex justify-between gap-3 border-b border-line">
                  <dt>{label}</dt>
                  <dd className="tabular-nums">{formatCount(count)}</dd>
                </div>
              ))}
            </dl>
          </div>
          <div className="flex min-w-0 flex-col gap-3">
            {plan && plan.subjects.length > 0 && <Subjects plan={plan} />}
            <Lines label="Remains" lines={words.remains} />
            {plan && <Lines label="To erase more" lines={controlsFor(plan, words)} />}
            <Lines label="Further searches" lines={words.next} />
          </div>
        </div>
        <div>
          <CopyButton label="Copy report" text={reportText(erasure, words)} />
        </div>
        {plan && isOutdated && (
          <Note kind="warn">The form has changed. Repeat the dry run before you erase.</Note>
        )}
        {plan && !isOutdated && words.counts.length > 0 && (
          <Apply erasure={erasure} plan={plan} onDone={setApplied} />
        )}
      </div>
    </Card>
  );
}

function reportText({ id, plan }: Erasure, words: Erasure["words"]): string {
  return [
    plan ? `Dry run ${id}; nothing has been deleted` : `Erasure ${id}`,
    ...(plan ? [`Subjects: ${plan.subjects.join(", ")}`] : []),
    ...words.counts.map(({ label, count }) => `${label}: ${count}`),
    ...words.warnings.map((line) => `Warning: ${line}`),
    ...words.remains.map((line) => `Remains: ${line}`),
    ...words.next,
  ].join("\n");
}

function controlsFor({ target, remaining }: Plan, { kept = [] }: Erasure["words"]): string[] {
  return [
    kept.length > 0 &&
      "Select instances under “Also erase these instances”, and repeat the dry run.",
    Boolean(remaining.messages?.length) &&
      !target.includeMentions &&
      "Select “Also erase messages that mention the customer”, and repeat the dry run. It takes the messages that contain what you gave.",
  ].filter((line) => line !== false);
}

function Lines({ label, lines }: { readonly label: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <div>
      <Label>{label}</Label>
      <ul className="list-disc pl-4 wrap-anywhere">
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </div>
  );
}

function Subjects({ plan }: { readonly plan: Plan }) {
  const machinesOf = (subject: string) =>
    plan.instances
      .filter((instance) => instance.subject === subject)
      .map(({ machineId, isRunning }) => (isRunning ? `${machineId} (running)` : machineId));
  return (
    <div>
      <Label>Subjects</Label>
      <ScrollArea className="max-h-48 overflow-auto">
        <ul className="wrap-anywhere">
          {plan.subjects.map((subject) => (
            <li key={subject}>
              <code className="mono">{subject}</code>{" "}
              <span className="text-ink-3">{machinesOf(subject).join(", ")}</span>
            </li>
          ))}
        </ul>
      </ScrollArea>
    </div>
  );
}

function Apply(props: {
  readonly erasure: Erasure;
  readonly plan: Plan;
  readonly onDone: (done: Erasure) => void;
}) {
  const { erasure, plan } = props;
  const { id, hash } = erasure;
  const trpc = useTRPC();
  const client = useQueryClient();
  const [reason, setReason] = useState("");
  const approval = useApproval();
  // Refetch after an error too: the erasure may have committed even though its response was lost.
  const run = useMutation(
    trpc.erasure.run.mutationOptions({
      onSuccess: (done) => props.onDone(done),
      onSettled: () => client.invalidateQueries(),
      onError: approval.onError,
    }),
  );
  const isRefused = plan.unfinished.runningInstances > 0 && !plan.target.endRunning;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    run.mutate({ id, hash, reason, ...approval.input });
  };
  return (
    <form onSubmit={submit} className="flex max-w-2xl flex-col gap-3">
      <ReasonField
        value={reason}
        onChange={setReason}
        placeholder="A ticket number, not the customer's name"
        autoComplete="off"
      />
      {approval.failureOf(run.error) && <Note kind="bad">{messageOf(run.error)}</Note>}
      <div>
        <Button
          type="submit"
          kind="danger"
          disabled={isRefused || run.isPending || reason.trim() === ""}
        >
          {approval.label ?? (run.isPending ? "Erasing…" : "Erase permanently")}
        </Button>
      </div>
    </form>
  );
}
