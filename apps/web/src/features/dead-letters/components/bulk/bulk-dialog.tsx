import { mixedEvidenceText } from "@sagascope/core/internal/reasons";
import { useQuery } from "@tanstack/react-query";
import { AnswerField } from "@/components/command/answer-field.tsx";
import type { Selection } from "@/components/jobs/bulk-format.ts";
import { hasDryRun, JobForm } from "@/components/jobs/job-form.tsx";
import { actionTitle } from "@/components/jobs/job-words.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Dialog } from "@/ui/dialog.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { SelectionFacts, SelectionKinds } from "./selection-facts.tsx";

/**
 * Shows a frozen selection and the form for its action. The selection's id is in the URL, so the dialog survives a
 * reload and can be shared.
 */
export function BulkDialog(props: {
  readonly id: string;
  readonly onClose: () => void;
  /** Called when the action has removed the selected rows from the list. */
  readonly onDone: () => void;
}) {
  const { id, onClose, onDone } = props;
  const trpc = useTRPC();
  const query = useQuery(
    trpc.replayJobs.selection.queryOptions(
      { id },
      {
        staleTime: Number.POSITIVE_INFINITY,
        placeholderData: (old) => old, // the form keeps its reason when an answer replaces the selection
        select: (found) => ({ ...found, kind: found.purpose }),
      },
    ),
  );
  const { data } = query;
  const mixed = mixedEvidenceText(data?.action?.evidence);
  return (
    <Dialog
      open
      onClose={onClose}
      label={data ? actionTitle(data) : "Selection"}
      className={data && hasDryRun(data) ? "m-auto w-[940px]" : "m-auto w-[560px]"}
      sub={data && `frozen by ${data.createdBy}, project ${data.project}`}
    >
      {query.isError && isNotFound(query.error) ? (
        <EmptyState title="Selection not found." because="filtered">
          Select the dead letters again. Nothing was changed.
        </EmptyState>
      ) : (
        <QueryView query={query} what="the selection" consequence="Nothing was changed." rows={6}>
          {(selection) => (
            <JobForm
              key={selection.kind}
              selection={selection}
              onClose={onClose}
              onApplied={onDone}
            >
              <div className="border-b border-line pb-2.5">
                <SelectionFacts selection={selection} />
              </div>
              <SelectionKinds selection={selection} />
              {!mixed &&
                selection.kind === "resolve" &&
                selection.reasons?.unknown_outcome === selection.letters && (
                  <Question selection={selection} />
                )}
            </JobForm>
          )}
        </QueryView>
      )}
    </Dialog>
  );
}

/** An answer is part of a selection, so choosing one opens a copy of the selection with that answer. */
function Question({ selection: { id, action } }: { readonly selection: Selection }) {
  const url = useUrlParams();
  const copy = useMutation(
    useTRPC().replayJobs.withAnswer.mutationOptions({
      onSuccess: (made) => url.set({ selection: made.id }),
    }),
  );
  return (
    <>
      <AnswerField
        value={copy.isPending ? copy.variables.answer : action?.answer}
        onChange={(answer) => copy.mutate({ selectionId: id, answer })}
      />
      {copy.error && <MutationErrorNote title="The answer was not chosen." error={copy.error} />}
    </>
  );
}
