"use client";

import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { formatPlural } from "@/lib/format-number.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import type { UserRow } from "./users/user-row.ts";

/** Shows admins a banner on every page while accounts need review. */
export function ReviewBanner(): ReactNode {
  const trpc = useTRPC();
  const { data } = useQuery(trpc.users.list.queryOptions());
  const count = data?.users.filter(({ needsReview }) => needsReview).length ?? 0;
  if (count === 0) return null;
  return (
    <Note
      kind="warn"
      title={`${formatPlural(count, "account")} used single sign-on with an unverified address.`}
      action={
        <ButtonLink href="/settings/users" size="sm">
          Review
        </ButtonLink>
      }
    />
  );
}

/** Lists the accounts that need review, and what was done about them. */
export function ReviewNotice({ users }: { readonly users: readonly UserRow[] }): ReactNode {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.users.list.queryFilter());
  const review = useMutation(trpc.users.markReviewed.mutationOptions({ onSuccess: refresh }));
  const open = users.filter(({ needsReview }) => needsReview);
  if (open.length === 0) return null;
  const emails = (isKept: boolean): string =>
    open.flatMap((user) => (user.hasUnverifiedIdentity === isKept ? [user.email] : [])).join(", ");
  const mark = (): void => review.mutate({ ids: open.map(({ id }) => id) });
  return (
    <Note
      kind="info"
      className="m-3.5"
      title="Check these accounts' roles, and their actions in the audit log."
      action={
        <Button size="sm" disabled={review.isPending} onClick={mark}>
          Mark as reviewed
        </Button>
      }
    >
      {emails(false) && (
        <p className="mt-1">
          The unverified identity was unlinked, and the account's sessions, links and personal API
          tokens were revoked: {emails(false)}
        </p>
      )}
      {emails(true) && (
        <p className="mt-1">
          The unverified identity can still sign in, until a verified owner does: {emails(true)}
        </p>
      )}
      {review.error && <p className="mt-1 text-red">{messageOf(review.error)}</p>}
    </Note>
  );
}
