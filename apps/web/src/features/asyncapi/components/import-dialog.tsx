import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { type FormEvent, useState } from "react";
import { paths } from "@/lib/paths.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Dialog, DialogFooter } from "@/ui/dialog.tsx";
import { TextArea, TextField } from "@/ui/field.tsx";

/** Imports an external service's AsyncAPI document from a file or pasted text. */
export function ImportDialog(props: { readonly open: boolean; readonly onClose: () => void }) {
  return (
    <Dialog
      open={props.open}
      onClose={props.onClose}
      label="Import a document"
      sub="AsyncAPI 2.x or 3.x. External references are not fetched."
    >
      <ImportForm onClose={props.onClose} />
    </Dialog>
  );
}

function ImportForm({ onClose }: { readonly onClose: () => void }) {
  const trpc = useTRPC();
  const queryClient = useQueryClient();
  const router = useRouter();
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const importDocument = useMutation(
    trpc.asyncapi.import.mutationOptions({
      onSuccess: (answer) => {
        // Drop the cached documents, so that the page cannot open with the previous version.
        queryClient.removeQueries({ ...trpc.asyncapi.pathFilter(), type: "inactive" });
        router.push(paths.asyncapiDocument("import", answer.name));
      },
    }),
  );
  const isImporting = importDocument.isPending || importDocument.isSuccess; // until the document's page opens
  const submit = (event: FormEvent) => {
    event.preventDefault();
    importDocument.mutate({ text, name });
  };
  return (
    <form onSubmit={submit} className="flex min-h-0 flex-col">
      <div className="flex min-h-0 flex-col gap-3 overflow-y-auto px-5 py-4">
        <TextField
          label="File"
          hint="JSON or YAML"
          type="file"
          accept=".json,.yaml,.yml"
          onChange={async (event) => setText((await event.target.files?.[0]?.text()) ?? "")}
        />
        <TextArea
          label="Document"
          hint="or paste it here"
          rows={8}
          value={text}
          onChange={(event) => setText(event.target.value)}
          spellCheck={false}
          error={importDocument.isError ? messageOf(importDocument.error) : undefined}
        />
        <TextField
          label="Name of the service"
          hint="defaults to the document's title"
          value={name}
          onChange={(event) => setName(event.target.value)}
        />
      </div>
      <DialogFooter>
        <Button onClick={onClose}>Cancel</Button>
        <Button kind="solid" type="submit" disabled={text.trim() === "" || isImporting}>
          {isImporting ? "Importing…" : "Import"}
        </Button>
      </DialogFooter>
    </form>
  );
}
