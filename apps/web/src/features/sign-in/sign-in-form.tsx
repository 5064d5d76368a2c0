"use client";

import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { sentence } from "@/lib/sentence.ts";
import { isAccountRefusal, ssoFailureOf } from "@/lib/sso-refusals.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { CodeForm } from "./code-form.tsx";
import { AccountCard } from "./components/account-card.tsx";
import { redirectToSso, safeRedirectPath, signIn } from "./sign-in.ts";

/** The sign-in form. After signing in, it opens the page that was originally requested. */
export function SignInForm(props: {
  readonly next: string | null;
  readonly error: string | null;
  readonly isSsoOnly: boolean;
}) {
  const [needsCode, setNeedsCode] = useState(false);
  const redirect = () => window.location.assign(safeRedirectPath(props.next));
  const attempt = useMutation({
    mutationFn: ({ email, password }: { email: string; password: string }) =>
      signIn(email, password),
    onSuccess: (answer) => (answer.needsCode ? setNeedsCode(true) : redirect()),
  });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    attempt.mutate({ email: String(form.get("email")), password: String(form.get("password")) });
  };
  const isRefused = isAccountRefusal(props.error);
  const failure = props.error !== null && (
    <Note kind="bad" title="Single sign-on failed.">
      {sentence(ssoFailureOf(props.error))}.{isRefused && " Sign in again to use another account."}
    </Note>
  );
  if (props.isSsoOnly) {
    return (
      <AccountCard title="Sign in" onSubmit={(event) => event.preventDefault()}>
        {failure}
        <OtherSignInOptions next={props.next} isRefused={isRefused} />
      </AccountCard>
    );
  }
  if (needsCode) return <CodeForm onDone={redirect} onBack={() => setNeedsCode(false)} />;
  return (
    <AccountCard title="Sign in" onSubmit={submit}>
      {failure}
      <TextField
        label="E-mail"
        name="email"
        type="email"
        autoComplete="username"
        required
        autoFocus
      />
      <TextField
        label="Password"
        name="password"
        type="password"
        autoComplete="current-password"
        required
      />
      {attempt.error && <Note kind="bad">{attempt.error.message}</Note>}
      <Button
        type="submit"
        kind="solid"
        disabled={attempt.isPending || attempt.data?.needsCode === false}
      >
        Sign in
      </Button>
      <OtherSignInOptions next={props.next} isRefused={isRefused} />
    </AccountCard>
  );
}

/** The single sign-on and registration buttons, where enabled. */
function OtherSignInOptions(props: { readonly next: string | null; readonly isRefused: boolean }) {
  const trpc = useTRPC();
  const ways = useQuery(trpc.welcome.ways.queryOptions());
  const startSso = useMutation({
    mutationFn: () => redirectToSso(safeRedirectPath(props.next), props.isRefused),
  });
  if (ways.isError)
    return <Note kind="bad">Sign-in options could not be loaded. Reload the page.</Note>;
  if (!ways.data) return null;
  const { companyName, mayRegister, isSsoOnly } = ways.data;
  return (
    <>
      {companyName !== undefined && (
        <Button
          type="button"
          kind={isSsoOnly ? "solid" : undefined}
          disabled={startSso.isPending}
          onClick={() => startSso.mutate()}
        >
          Sign in with {companyName}
        </Button>
      )}
      {startSso.error && <Note kind="bad">{startSso.error.message}</Note>}
      {mayRegister && <ButtonLink href="/register">Create an account</ButtonLink>}
    </>
  );
}
