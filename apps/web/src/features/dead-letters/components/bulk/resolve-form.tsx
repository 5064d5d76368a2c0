import { useMutation } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { AnswerField } from "@/components/command/answer-field.tsx";
import { ofLetters, resolveWarning } from "@/components/jobs/bulk-format.ts";
import { JobForm } from "@/components/jobs/job-form.tsx";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useApproval } from "@/trpc/use-approval.ts";
import { Note } from "@/ui/note.tsx";
import { SelectionFacts } from "./selection-facts.tsx";
import { type BulkFormProps, SelectionForm } from "./selection-form.tsx";

/** Resolves dead letters without a replay. It runs as a job, so it survives a closed page or a worker crash. */
export function ResolveForm(props: BulkFormProps) {
  const trpc = useTRPC();
  const router = useRouter();
  const approval = useApproval();
  const start = useMutation(
    trpc.replayJobs.resolve.mutationOptions({
      onSuccess: ({ id }) => router.push(paths.replayJob(id)),
      onError: approval.onError,
    }),
  );
  const { selection, onClose } = props;
  const question = selection.reasons?.unknown_outcome === selection.letters && (
    <Question selection={selection} />
  );
  if (selection.action?.answer !== undefined)
    return (
      <JobForm selection={ofLetters(selection)} onClose={onClose}>
        <SelectionFacts selection={selection} />
        {question}
      </JobForm>
    );
  const warning = resolveWarning(selection);
  return (
    <SelectionForm
      {...props}
      isPending={start.isPending || start.isSuccess}
      error={approval.failureOf(start.error)}
      button={{ kind: "danger", glyph: "check", children: approval.label }}
      onConfirm={(input) => start.mutate({ ...input, ...approval.input })}
    >
      <p className="mt-2.5 text-12 text-ink-2">
        Nothing is sent and no instance takes a transition. Dead letters that are already resolved
        are skipped.
      </p>
      {question}
      {warning && (
        <Note kind={props.selection.reasons ? "warn" : "info"} className="mt-3">
          {warning}
        </Note>
      )}
    </SelectionForm>
  );
}

/** An answer is part of a selection, so choosing one opens a copy of the selection with that answer. */
function Question({ selection: { id, action } }: Pick<BulkFormProps, "selection">) {
  const url = useUrlParams();
  const copy = useMutation(
    useTRPC().replayJobs.withAnswer.mutationOptions({
      onSuccess: (made) => url.set({ selection: made.id }),
    }),
  );
  return (
    <div className="mt-3 grid gap-2">
      <AnswerField
        value={copy.isPending ? copy.variables.answer : action?.answer}
        onChange={(answer) => copy.mutate({ selectionId: id, answer })}
      />
      <p className="text-12 text-ink-2">The answer is recorded for every selected dead letter.</p>
      {copy.error && <MutationErrorNote title="The answer was not chosen." error={copy.error} />}
    </div>
  );
}
