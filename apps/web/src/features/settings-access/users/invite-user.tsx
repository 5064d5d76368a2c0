"use client";

import { useMutation, useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { LabelledSelect } from "../components/labelled-select.tsx";
import { useSignInMethods } from "../use-sign-in-methods.ts";
import { OneTimeLink } from "./one-time-link.tsx";

/** Adds a user and shows their one-time link. */
export function InviteUser(props: { readonly open: boolean; readonly onClose: () => void }) {
  return (
    <Dialog open={props.open} onClose={props.onClose} label="Invite a user">
      <Invitation onClose={props.onClose} />
    </Dialog>
  );
}

/**
 * Holds the link's token in state that unmounts with the dialog, so that a link that arrives after the dialog closes is
 * not shown in the next user's invitation.
 */
function Invitation({ onClose }: { readonly onClose: () => void }) {
  const [token, setToken] = useState<string>();
  return token === undefined ? (
    <InviteForm onDone={(made) => (made === "" ? onClose() : setToken(made))} />
  ) : (
    <OneTimeLink token={token} days={7} onClose={onClose} />
  );
}

function InviteForm({ onDone }: { readonly onDone: (token: string) => void }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.users.list.queryFilter());
  const roles = useQuery(trpc.roles.list.queryOptions());
  const ways = useSignInMethods();
  const invite = useMutation(
    trpc.users.invite.mutationOptions({
      onSuccess: ({ token }) => refresh().then(() => onDone(token)),
    }),
  );
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const text = (name: string) => String(form.get(name) ?? "");
    invite.mutate({ name: text("name"), email: text("email"), role: text("role") });
  };
  return (
    <form className="flex flex-col gap-3 p-5" onSubmit={submit}>
      <TextField label="Name" name="name" required maxLength={100} autoFocus />
      <TextField
        label="E-mail"
        hint="used to sign in; no email is sent"
        name="email"
        type="email"
        required
        maxLength={200}
      />
      <LabelledSelect label="Role" name="role" defaultValue="viewer">
        {(roles.data ?? [{ name: "viewer", description: "" }]).map(({ name, description }) => (
          <option key={name} value={name}>
            {description ? `${name}: ${description}` : name}
          </option>
        ))}
      </LabelledSelect>
      {ways?.hasGroupRoles && (
        <Note kind="info">The provider's groups set the role again at each single sign-on.</Note>
      )}
      {invite.error && <Note kind="bad">{messageOf(invite.error)}</Note>}
      <div className="flex justify-end">
        <Button type="submit" kind="solid" disabled={invite.isPending}>
          {ways?.isSsoOnly ? "Add user" : "Create link"}
        </Button>
      </div>
    </form>
  );
}
