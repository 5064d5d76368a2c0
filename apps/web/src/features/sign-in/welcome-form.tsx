"use client";

import { useQuery } from "@tanstack/react-query";
import { useTRPC, useTRPCClient } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { AccountCard } from "./components/account-card.tsx";
import { type NewAccount, NewAccountForm } from "./components/new-account-form.tsx";
import { signIn, ssoAddress } from "./sign-in.ts";

/** Creates the first admin from a one-time link, then signs in. */
export function WelcomeForm({
  token,
  isSsoOnly,
}: {
  readonly token: string;
  readonly isSsoOnly: boolean;
}) {
  const trpc = useTRPC();
  const client = useTRPCClient();
  const open = useQuery(trpc.welcome.isOpen.queryOptions());
  const make = async (account: NewAccount) => {
    if (isSsoOnly) {
      await client.welcome.createAdmin.mutate({ token, name: account.name, email: account.email });
      return ssoAddress("/");
    }
    await client.welcome.createAdmin.mutate({ token, ...account });
    await signIn(account.email, account.password);
    return "/";
  };
  if (open.data === false) {
    return (
      <AccountCard title="This link has been used" onSubmit={(event) => event.preventDefault()}>
        <p className="text-12 text-ink-2">An admin already exists. The link works only once.</p>
        <ButtonLink href="/sign-in" kind="solid">
          Sign in
        </ButtonLink>
      </AccountCard>
    );
  }
  return (
    <NewAccountForm
      title="Welcome"
      lead={`Create the first admin of this console${isSsoOnly ? ", with the address that you use for single sign-on" : ""}.`}
      isPasswordless={isSsoOnly}
      verb="Create admin and sign in"
      create={make}
    />
  );
}
