import { useQuery } from "@tanstack/react-query";
import { bulkDialogTitle, ofLetters, type Selection } from "@/components/jobs/bulk-format.ts";
import { JobForm } from "@/components/jobs/job-form.tsx";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ArchiveForm } from "./archive-form.tsx";
import { AssignForm } from "./assign-form.tsx";
import { ResolveForm } from "./resolve-form.tsx";
import { SelectionFacts, SelectionKinds } from "./selection-facts.tsx";
import type { BulkFormProps } from "./selection-form.tsx";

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
    trpc.replayJobs.selection.queryOptions({ id }, { staleTime: Number.POSITIVE_INFINITY }),
  );
  const title = query.data ? bulkDialogTitle(query.data) : "Selection";
  const isWide =
    ["replay", "lookup"].includes(query.data?.purpose ?? "") ||
    query.data?.action?.answer !== undefined;
  return (
    <Dialog
      open
      onClose={onClose}
      label={title}
      className={isWide ? "m-auto w-[940px]" : "m-auto w-[560px]"}
      sub={query.data && describeOrigin(query.data)}
    >
      {query.isError && isNotFound(query.error) ? (
        <EmptyState title="Selection not found." because="filtered">
          Select the dead letters again. Nothing was changed.
        </EmptyState>
      ) : (
        <QueryView query={query} what="the selection" consequence="Nothing was changed." rows={6}>
          {(selection) => <Form selection={selection} onClose={onClose} onDone={onDone} />}
        </QueryView>
      )}
    </Dialog>
  );
}

function describeOrigin({ createdBy, project }: Selection): string {
  return `frozen by ${createdBy}, project ${project}`;
}

function Form({ onDone, ...props }: BulkFormProps & { readonly onDone: () => void }) {
  switch (props.selection.purpose) {
    case "lookup":
    case "replay":
      return (
        <JobForm selection={ofLetters(props.selection)} onClose={props.onClose}>
          <SelectionFacts selection={props.selection} />
          <div className="mt-2.5 border-t border-line pt-2.5">
            <SelectionKinds selection={props.selection} />
          </div>
        </JobForm>
      );
    case "resolve":
      return <ResolveForm {...props} />;
    case "assign":
      return <AssignForm {...props} />;
    default:
      return <ArchiveForm {...props} onDone={onDone} />;
  }
}
