import type { FormEvent, ReactNode } from "react";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { TextField } from "@/ui/field.tsx";
import { NewPasswordField } from "@/ui/new-password-field.tsx";
import { Note } from "@/ui/note.tsx";
import { AccountCard } from "./account-card.tsx";

export interface NewAccount {
  readonly name: string;
  readonly email: string;
  readonly password: string;
}

/** Creates an account and opens the console with it. */
export function NewAccountForm(props: {
  readonly title: string;
  readonly lead?: string;
  /** The submit button's label. */
  readonly verb: string;
  /** Creates the account and signs in. May return the URL to open next. */
  readonly create: (account: NewAccount) => Promise<unknown>;
  readonly isPasswordless?: boolean;
  readonly children?: ReactNode;
}) {
  const { title, lead, verb, create, children } = props;
  const attempt = useMutation({
    mutationFn: create,
    onSuccess: (next) => window.location.assign(typeof next === "string" ? next : "/"),
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const text = (name: string) => String(form.get(name) ?? "");
    attempt.mutate({ name: text("name"), email: text("email"), password: text("password") });
  };
  return (
    <AccountCard title={title} lead={lead} onSubmit={submit}>
      <TextField label="Name" name="name" autoComplete="name" required maxLength={100} autoFocus />
      <TextField label="E-mail" name="email" type="email" autoComplete="username" required />
      {!props.isPasswordless && <NewPasswordField label="Password" name="password" />}
      {attempt.error && <Note kind="bad">{attempt.error.message}</Note>}
      <Button type="submit" kind="solid" disabled={attempt.isPending || attempt.isSuccess}>
        {verb}
      </Button>
      {children}
    </AccountCard>
  );
}
