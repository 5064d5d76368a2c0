"use client";

import type { FormEvent } from "react";
import { callAuth } from "@/lib/auth-call.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { TextField } from "@/ui/field.tsx";
import { NewPasswordField } from "@/ui/new-password-field.tsx";
import { Note } from "@/ui/note.tsx";

/** The form for changing the password. It requires the current password, and ends all other sessions. */
export function PasswordForm() {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.account.sessions.queryFilter());
  const change = useMutation({
    mutationFn: (passwords: { readonly currentPassword: string; readonly newPassword: string }) =>
      callAuth("/change-password", { ...passwords, revokeOtherSessions: true }),
    onSuccess: refresh,
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = event.currentTarget;
    const text = (name: string) => String(new FormData(form).get(name) ?? "");
    change.mutate(
      { currentPassword: text("current"), newPassword: text("new") },
      { onSuccess: () => form.reset() },
    );
  };
  return (
    <Card label="Password">
      <CardHeader title="Password" />
      <form className="flex flex-col gap-3 p-3.5" onSubmit={submit}>
        <TextField
          label="Current password"
          name="current"
          type="password"
          autoComplete="current-password"
          required
        />
        <NewPasswordField label="New password" name="new" />
        {change.error && <Note kind="bad">{change.error.message}</Note>}
        {change.isSuccess && (
          <Note kind="good" title="The password is changed.">
            Every other session has ended.
          </Note>
        )}
        <div className="flex justify-end">
          <Button type="submit" disabled={change.isPending}>
            Change the password
          </Button>
        </div>
      </form>
    </Card>
  );
}
