import { formatPlural } from "@/lib/format-number.ts";
import type { UserRow } from "./user-row.ts";

/** Describes what disabling a user does to their sessions and to the API tokens that they created. */
export function describeDisablingUser({
  tokens: { theirs, ofServices },
}: Pick<UserRow, "tokens">): string {
  const ends =
    theirs === 0
      ? "every session"
      : `every session and ${formatPlural(theirs, "API token")} of theirs`;
  const stays =
    ofServices === 0
      ? ""
      : `. Still valid for services until revoked under API tokens: ${formatPlural(ofServices, "token")} they created`;
  return `Ends ${ends}, and blocks sign-in${stays}`;
}
