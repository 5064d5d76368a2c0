import { decodeFileText, NOT_UTF8 } from "@sagascope/core/internal/file-text";
import { useQueryClient } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Checkbox, TextArea, TextField } from "@/ui/field.tsx";

/** Imports an external service's AsyncAPI document from a file or pasted text. */
export function ImportDialog(props: { readonly open: boolean; readonly onClose: () => void }) {
  return props.open && <ImportForm onClose={props.onClose} />;
}

function ImportForm({ onClose }: { readonly onClose: () => void }) {
  const trpc = useTRPC();
  const queryClient = useQueryClient();
  const router = useRouter();
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const [isNew, setNew] = useState(true);
  const [fileError, setFileError] = useState<string>();
  const readFile = async (file: File | undefined): Promise<void> => {
    const decoded = file ? decodeFileText(new Uint8Array(await file.arrayBuffer())) : "";
    setFileError(decoded === undefined ? `${file?.name} ${NOT_UTF8}.` : undefined);
    setText(decoded ?? "");
  };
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
  return (
    <FormDialog
      label="Import a document"
      sub="AsyncAPI 2.x or 3.x. External references are not fetched."
      verb={isImporting ? "Importing…" : "Import"}
      mutations={[importDocument]}
      isDisabled={text.trim() === "" || isImporting}
      onSubmit={() => importDocument.mutate({ text, name, isNew })}
      onClose={onClose}
    >
      <TextField
        label="File"
        hint="JSON or YAML"
        type="file"
        accept=".json,.yaml,.yml"
        error={fileError}
        onChange={(event) => readFile(event.target.files?.[0])}
      />
      <TextArea
        label="Document"
        hint="or paste it here"
        rows={8}
        value={text}
        onChange={(event) => setText(event.target.value)}
        spellCheck={false}
      />
      <TextField
        label="Name of the service"
        hint="defaults to the document's title"
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      <Checkbox
        label="If this name is taken, import as that service's next version"
        checked={!isNew}
        onChange={(event) => setNew(!event.target.checked)}
      />
    </FormDialog>
  );
}
