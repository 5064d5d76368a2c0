import { headers } from "next/headers";
import { redirect } from "next/navigation";
import type { ReactNode } from "react";
import { EnrolFirst } from "@/features/settings-access/enrol-first.tsx";
import { mayDo } from "@/server/access/actor.ts";
import { findActor } from "@/server/auth/find-actor.ts";
import { database } from "@/server/database/database.ts";
import { DataProvider } from "@/trpc/react.tsx";
import { ConsoleFrame } from "./console-frame.tsx";

export const dynamic = "force-dynamic";

/** Layout of all signed-in pages. A user who must still set up a second factor sees only that setup. */
export default async function ConsoleLayout({ children }: { readonly children: ReactNode }) {
  const requestHeaders = await headers();
  const actor = await findActor(requestHeaders);
  if (!actor) redirect(`/sign-in${requestHeaders.get("x-sign-in-query") ?? ""}`);
  if (actor.mustEnrol) {
    return (
      <DataProvider>
        <EnrolFirst />
      </DataProvider>
    );
  }
  const { name, email, role } = actor;
  const needsReview =
    mayDo(actor, "administer") &&
    (await database().prisma.user.count({ where: { needsReview: true } })) > 0;
  return (
    <DataProvider>
      <ConsoleFrame user={{ name, email, role }} needsReview={needsReview}>
        {children}
      </ConsoleFrame>
    </DataProvider>
  );
}
