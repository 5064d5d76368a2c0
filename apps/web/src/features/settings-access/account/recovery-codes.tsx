"use client";

import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { SecretOnce } from "../components/secret-once.tsx";

/** Single-use codes for users who lose their authenticator. */
export function RecoveryCodes(props: {
  readonly codes: readonly string[];
  readonly onDone: () => void;
}) {
  return (
    <div className="flex flex-col gap-3">
      <Note kind="warn" title="Save these recovery codes now.">
        Each works once in place of a code, and they are not shown again.
      </Note>
      <SecretOnce label="Recovery codes" secret={props.codes.join(" ")} />
      <div className="flex justify-end">
        <Button kind="solid" onClick={props.onDone}>
          I have saved them
        </Button>
      </div>
    </div>
  );
}
