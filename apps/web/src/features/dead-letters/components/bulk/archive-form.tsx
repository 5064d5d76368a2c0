import { useMutation } from "@tanstack/react-query";
import { formatPlural } from "@/lib/format-number.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Note } from "@/ui/note.tsx";
import { type BulkFormProps, SelectionForm } from "./selection-form.tsx";

/** Archives or restores the selected dead letters. */
export function ArchiveForm({ onDone, ...props }: BulkFormProps & { readonly onDone: () => void }) {
  const { purpose, letters } = props.selection;
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.deadLetters.pathFilter());
  const isRestore = purpose === "restore";
  const onSuccess = (): Promise<void> => {
    onDone();
    return refresh();
  };
  const archive = useMutation(trpc.deadLetters.archive.mutationOptions({ onSuccess }));
  const restore = useMutation(trpc.deadLetters.restore.mutationOptions({ onSuccess }));
  const act = isRestore ? restore : archive;
  return (
    <SelectionForm
      {...props}
      isPending={act.isPending}
      error={act.error}
      button={{ kind: "solid", disabled: act.isSuccess }}
      onConfirm={act.mutate}
      result={
        act.data && (
          <Note
            kind="good"
            className="mb-3"
            title={`${formatPlural(act.data.length, "dead letter")} ${isRestore ? "restored" : "archived"}.`}
          >
            {act.data.length < letters && "The others already had that status, or have reopened."}
          </Note>
        )
      }
    >
      <p className="mt-2.5 text-12 text-ink-2">
        {isRestore
          ? "They are listed under Resolved again."
          : "They are kept and listed under Archived. A dead letter reopens if its work fails again."}
      </p>
    </SelectionForm>
  );
}
