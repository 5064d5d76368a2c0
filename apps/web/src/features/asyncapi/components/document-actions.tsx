import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { ImportDialog } from "./import-dialog.tsx";

const PUBLIC_INDEX = "/public/asyncapi/index.html";

/** Admin actions on the document list: importing a document, and enabling or disabling the public pages. */
export function DocumentActions() {
  const trpc = useTRPC();
  const [isImporting, setImporting] = useState(false);
  const isPublic = useQuery(trpc.asyncapi.isPublic.queryOptions());
  const mayChange = useHasPermission("administer");
  return (
    <>
      {isPublic.data === true && (
        <ButtonLink glyph="external" href={PUBLIC_INDEX} target="_blank">
          Public pages
        </ButtonLink>
      )}
      {mayChange && isPublic.data !== undefined && <PublicButton isPublic={isPublic.data} />}
      {mayChange && (
        <Button glyph="plus" onClick={() => setImporting(true)}>
          Import a document
        </Button>
      )}
      {mayChange && <ImportDialog open={isImporting} onClose={() => setImporting(false)} />}
    </>
  );
}

function PublicButton({ isPublic }: { readonly isPublic: boolean }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.asyncapi.isPublic.queryFilter());
  const change = useMutation(trpc.asyncapi.setPublic.mutationOptions({ onSuccess: refresh }));
  return (
    <>
      <Button
        glyph="lock"
        disabled={change.isPending}
        onClick={() => change.mutate({ isPublic: !isPublic })}
        title="Public pages show the declared documents without sign-in. They contain no recorded data"
      >
        {isPublic ? "Disable public pages" : "Enable public pages"}
      </Button>
      <span role="status" className="text-12 text-red empty:hidden">
        {change.isError ? messageOf(change.error) : ""}
      </span>
    </>
  );
}
