import type { Metadata } from "next";
import { SignInForm } from "@/features/sign-in/sign-in-form.tsx";
import { env } from "@/server/env.ts";
import { DataProvider } from "@/trpc/react.tsx";

export const metadata: Metadata = { title: "Sign in" };

/** `/sign-in?next=`. `?error=` carries an error from single sign-on (OIDC). */
export default async function SignInPage({ searchParams }: PageProps<"/sign-in">) {
  const { next, error } = await searchParams;
  return (
    <DataProvider>
      <SignInForm
        next={typeof next === "string" ? next : null}
        error={typeof error === "string" ? error : null}
        isSsoOnly={env().SAGASCOPE_OIDC_ONLY}
      />
    </DataProvider>
  );
}
