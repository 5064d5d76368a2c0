"use client";

import { useQuery } from "@tanstack/react-query";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { PasswordForm } from "./account/password-form.tsx";
import { SecondFactor } from "./account/second-factor.tsx";
import { Sessions } from "./account/sessions.tsx";
import { useSignInMethods } from "./use-sign-in-methods.ts";

/** The signed-in user's password, second factor and sessions. */
export function AccountPage() {
  const trpc = useTRPC();
  const query = useQuery(trpc.account.get.queryOptions());
  const isSsoOnly = useSignInMethods()?.isSsoOnly;
  return (
    <>
      <PageTitle title="Account" />
      <QueryView
        query={query}
        what="the account"
        consequence="Your account is unaffected."
        rows={8}
      >
        {(account) => (
          <div className="grid max-w-260 grid-cols-1 items-start gap-3.5 drawer:grid-cols-2">
            <div className="flex min-w-0 flex-col gap-3.5">
              <Card label="You">
                <CardHeader title="You" />
                <KeyValues
                  className="px-3.5 py-2"
                  entries={[
                    ["Name", account.name],
                    ["E-mail", account.email],
                    ["Role", account.role],
                    [
                      "Machines and sources",
                      account.machines.length > 0 ? account.machines.join(", ") : "all",
                    ],
                    ["Single sign-on", account.hasCompanySignIn ? "linked" : "not linked"],
                  ]}
                />
              </Card>
              {account.hasPassword && !isSsoOnly ? (
                <>
                  <PasswordForm />
                  <SecondFactor isOn={account.hasSecondFactor} />
                </>
              ) : (
                <Note kind="info" title="You have no password here.">
                  {account.hasCompanySignIn
                    ? "Your password and second factor are managed by single sign-on."
                    : "It was reset. Set a new one with the one-time link before you sign out."}
                </Note>
              )}
            </div>
            <Sessions />
          </div>
        )}
      </QueryView>
    </>
  );
}
