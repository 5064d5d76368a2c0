"use client";

import { ButtonLink } from "@/ui/button.tsx";
import { NewAccountForm } from "./components/new-account-form.tsx";
import { register } from "./sign-in.ts";

/** Self-registration, available only if the console is configured to allow it. */
export function RegisterForm() {
  return (
    <NewAccountForm title="Create an account" verb="Create account" create={register}>
      <ButtonLink href="/sign-in">I already have an account</ButtonLink>
    </NewAccountForm>
  );
}
