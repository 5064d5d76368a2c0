import { useRouter } from "next/navigation";
import { useState } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";

interface DeleteImportProps {
  /** The imported service's name. */
  readonly name: string;
  readonly versions: number;
}

/** Deletes an imported document after confirmation. Shown only to admins. */
export function DeleteImportButton(props: DeleteImportProps) {
  const [isConfirming, setConfirming] = useState(false);
  if (!useHasPermission("administer")) return null;
  return (
    <>
      <Button glyph="x" onClick={() => setConfirming(true)}>
        Delete this import…
      </Button>
      <Dialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        label="Delete this import"
        title={`Delete ${props.name}`}
      >
        <DeleteImportForm {...props} onClose={() => setConfirming(false)} />
      </Dialog>
    </>
  );
}

function DeleteImportForm({
  name,
  versions,
  onClose,
}: DeleteImportProps & { readonly onClose: () => void }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.asyncapi.list.queryFilter());
  const router = useRouter();
  const deleteImport = useMutation(
    trpc.asyncapi.forget.mutationOptions({
      onSuccess: async () => {
        router.push(paths.asyncapi());
        await refresh();
      },
    }),
  );
  return (
    <>
      <div className="flex flex-col gap-3 px-5 py-4 text-13">
        <p>
          {versions === 1
            ? "Its only stored version is deleted"
            : `All ${versions} stored versions are deleted`}
          , and conversations and the choreography no longer call the service by this name.
          Envelopes are unchanged. The document can be imported again; the audit log records the
          deletion.
        </p>
        {deleteImport.isError && (
          <Note kind="bad" title="Nothing was deleted.">
            {messageOf(deleteImport.error)}
          </Note>
        )}
      </div>
      <DialogFooter>
        <Button onClick={onClose}>Keep it</Button>
        <Button
          kind="danger"
          disabled={deleteImport.isPending}
          onClick={() => deleteImport.mutate({ name })}
        >
          {deleteImport.isPending ? "Deleting…" : `Delete ${formatPlural(versions, "version")}`}
        </Button>
      </DialogFooter>
    </>
  );
}
