"use client";

import { useQuery } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { SecondFactor } from "./account/second-factor.tsx";

/** Replaces the console until the user has set up the second factor that their role requires. */
export function EnrolFirst() {
  const trpc = useTRPC();
  const account = useQuery(trpc.account.get.queryOptions());
  const isOn = account.data?.hasSecondFactor;
  return (
    <main className="mx-auto flex min-h-dvh max-w-120 flex-col justify-center gap-3.5 p-5">
      <h1 className="text-20 font-semibold tracking-[-.018em]">Second factor required</h1>
      <p className="text-12 text-ink-2">
        Your role requires a second factor in addition to the password.
      </p>
      {isOn !== undefined && <SecondFactor isOn={isOn} />}
      {isOn && (
        <a href="/" className="text-12 font-strong text-blue underline">
          Open the console
        </a>
      )}
    </main>
  );
}
