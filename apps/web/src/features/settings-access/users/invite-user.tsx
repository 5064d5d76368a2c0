"use client";

import { useQuery } from "@tanstack/react-query";
import { FormDialog } from "@/components/form-dialog.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { LabelledSelect } from "../components/labelled-select.tsx";
import { useSignInMethods } from "../use-sign-in-methods.ts";
import { OneTimeLink } from "./one-time-link.tsx";

/** Adds a user and shows their one-time link. */
export function InviteUser(props: { readonly open: boolean; readonly onClose: () => void }) {
  return props.open && <InviteForm onClose={props.onClose} />;
}

function InviteForm({ onClose }: { readonly onClose: () => void }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.users.list.queryFilter());
  const roles = useQuery(trpc.roles.list.queryOptions());
  const ways = useSignInMethods();
  const invite = useMutation(
    trpc.users.invite.mutationOptions({
      // With single sign-on only, there is no link to show.
      onSuccess: ({ token }) => refresh().then(() => token === "" && onClose()),
    }),
  );
  const submit = ({ form }: { readonly form: FormData }) => {
    const text = (name: string) => String(form.get(name) ?? "");
    invite.mutate({ name: text("name"), email: text("email"), role: text("role") });
  };
  return (
    <FormDialog
      label="Invite a user"
      verb={ways?.isSsoOnly ? "Add user" : "Create link"}
      mutations={[invite]}
      onSubmit={submit}
      onClose={onClose}
      result={invite.data?.token && <OneTimeLink token={invite.data.token} days={7} />}
    >
      <TextField label="Name" name="name" required maxLength={100} />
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
    </FormDialog>
  );
}
