import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonDialog } from "./reason-dialog.tsx";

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
        <ReasonDialog
          title={kind === "archive" ? "Archive 1 dead letter" : "Restore 1 dead letter"}
          description={
            kind === "archive"
              ? "It is kept and listed under Archived. It reopens if the work fails again."
              : "It is listed under Resolved again."
          }
          button={kind === "archive" ? "Archive 1 dead letter" : "Restore 1 dead letter"}
          isPending={act.isPending}
          error={act.error}
          onConfirm={(reason) => act.mutate({ ids: [letter.id], reason })}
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
        />
      )}
    </>
  );
}
