import { actionWords } from "@sagascope/core/internal/words";
import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { actionTitle } from "@/components/jobs/job-words.ts";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** Archives a resolved dead letter, or restores an archived one. */
export function ArchiveButton({ letter }: { readonly letter: Letter }) {
  const trpc = useTRPC();
  const onSuccess = useReadAgain(trpc.deadLetters.pathFilter());
  const [isOpen, setIsOpen] = useState(false);
  const archive = useMutation(trpc.deadLetters.archive.mutationOptions({ onSuccess }));
  const restore = useMutation(trpc.deadLetters.restore.mutationOptions({ onSuccess }));
  const [kind, setKind] = useState<"archive" | "restore">("archive");
  const act = kind === "archive" ? archive : restore;
  if (letter.resolvedAt === null) return null;
  const open = () => {
    setKind(letter.archivedAt === null ? "archive" : "restore");
    archive.reset();
    restore.reset();
    setIsOpen(true);
  };
  return (
    <>
      <Button onClick={open}>{letter.archivedAt === null ? "Archive…" : "Restore…"}</Button>
      {isOpen && (
        <FormDialog
          label={actionTitle({ kind, letters: 1 })}
          verb={actionTitle({ kind, letters: 1 })}
          needsReason
          mutations={[act]}
          onSubmit={({ reason }) => act.mutate({ ids: [letter.id], reason })}
          onClose={() => setIsOpen(false)}
          result={
            act.data &&
            (act.data.length > 0 ? (
              <Note kind="good" title={kind === "archive" ? "Archived." : "Restored."} />
            ) : (
              <Note kind="warn" title="Nothing changed.">
                Another user already did this, or the dead letter has reopened.
              </Note>
            ))
          }
        >
          <p className="text-12 text-ink-2">{actionWords(kind).description} </p>
        </FormDialog>
      )}
    </>
  );
}
