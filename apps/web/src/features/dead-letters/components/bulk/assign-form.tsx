import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { type BulkFormProps, SelectionForm } from "./selection-form.tsx";

const NAME_MAX = 200;

/** Say who looks after every cause that the letters have; later letters of these causes are theirs as well. */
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
  const isSaid = assign.isSuccess && (assignee.trim() || undefined) === assign.variables.assignee;
  const given = assign.variables?.assignee; // what was sent, whatever was typed since
  return (
    <SelectionForm
      {...props}
      isPending={assign.isPending}
      error={assign.error}
      button={{ kind: "solid", glyph: "user", disabled: isSaid }}
      onConfirm={(input) => assign.mutate({ ...input, assignee: assignee.trim() || undefined })}
      result={
        assign.data && (
          <Note
            kind="good"
            className="mb-3"
            title={`${formatPlural(assign.data.length, "cause")}:`}
          >
            {given === undefined ? "now unassigned" : `now assigned to ${given}`}.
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
