"use client";

import { Note } from "@/ui/note.tsx";
import { SecretOnce } from "../components/secret-once.tsx";

/**
 * A link for setting a password. The secret is in the URL fragment, which browsers do not send, so it stays out of
 * server logs.
 */
export function OneTimeLink(props: { readonly token: string; readonly days: number }) {
  const days = props.days === 1 ? "a day" : `${props.days} days`;
  return (
    <>
      <Note kind="info" title="Send this link to the user yourself.">
        It works once, for {days}, and is not shown again.
      </Note>
      <SecretOnce label="One-time link" secret={`${window.location.origin}/link#${props.token}`} />
    </>
  );
}
