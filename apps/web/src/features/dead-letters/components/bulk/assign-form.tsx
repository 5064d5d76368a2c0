import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { type BulkFormProps, SelectionForm } from "./selection-form.tsx";

const NAME_MAX = 200;

/** Assigns every cause in the selection. Later dead letters with these causes have the same assignee. */
export function AssignForm(props: BulkFormProps) {
  const trpc = useTRPC();
  const refresh = useReadAgain(
    trpc.deadLetters.care.queryFilter(),
    trpc.deadLetters.causes.queryFilter(),
  );
  const [assignee, setAssignee] = useState("");
  const assign = useMutation(
    trpc.deadLetters.assignSelection.mutationOptions({ onSuccess: refresh }),
  );
  const isSaved = assign.isSuccess && (assignee.trim() || undefined) === assign.variables.assignee;
  const submitted = assign.variables?.assignee; // the submitted value, regardless of later typing
  return (
    <SelectionForm
      {...props}
      isPending={assign.isPending}
      error={assign.error}
      button={{ kind: "solid", glyph: "user", disabled: isSaved }}
      onConfirm={(input) => assign.mutate({ ...input, assignee: assignee.trim() || undefined })}
      result={
        assign.data && (
          <Note
            kind="good"
            className="mb-3"
            title={`${formatPlural(assign.data.length, "cause")}:`}
          >
            {submitted === undefined ? "now unassigned" : `now assigned to ${submitted}`}.
          </Note>
        )
      }
    >
      <TextField
        label="Assignee"
        hint="leave empty to unassign"
        className="mt-3.5"
        value={assignee}
        maxLength={NAME_MAX}
        onChange={(event) => setAssignee(event.target.value)}
      />
    </SelectionForm>
  );
}
