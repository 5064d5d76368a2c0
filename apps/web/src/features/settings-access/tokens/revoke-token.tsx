"use client";

import { useMutation } from "@tanstack/react-query";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";
import type { TokenRow } from "./token-row.ts";

/** Asks for confirmation before revoking a token, because clients that use the token are rejected immediately. */
export function RevokeToken(props: {
  readonly token: TokenRow | undefined;
  readonly onClose: () => void;
}) {
  const { token, onClose } = props;
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.tokens.list.queryFilter());
  const revoke = useMutation(
    trpc.tokens.revoke.mutationOptions({ onSuccess: () => refresh().then(onClose) }),
  );
  const label = `Revoke ${token?.name ?? "token"}`;
  return (
    <Dialog open={token !== undefined} onClose={onClose} label={label}>
      <div className="flex flex-col gap-3 p-5">
        <p>Requests with this token will be rejected. This cannot be undone.</p>
        {revoke.error && <Note kind="bad">{messageOf(revoke.error)}</Note>}
        <div className="flex justify-end">
          <Button
            kind="danger"
            disabled={revoke.isPending}
            onClick={() => token && revoke.mutate({ id: token.id })}
          >
            {label}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
