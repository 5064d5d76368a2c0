"use client";

import { useMutation } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { LabelledSelect } from "../components/labelled-select.tsx";
import { SecretOnce } from "../components/secret-once.tsx";
import { canBeLimited, LimitFields, limitsOf } from "./limit-fields.tsx";

type Scopes = RouterInputs["tokens"]["create"]["scopes"];

const SCOPE_LABELS = {
  ingest: "ingest: send events only",
  client: "client: start instances, send them events and read their state",
  unmasked: "unmasked: with client, read contexts and results unmasked",
  read: "read: read-only access, like the viewer role",
  operate: "operate: replay and act on instances, like the responder role",
  administer: "administer: full access",
  metrics: "metrics: read metrics only",
} as const satisfies Record<Scopes[number], string>;

const DAYS = [7, 30, 90, 365];

/** Creates a token and shows it once. */
export function NewToken(props: { readonly open: boolean; readonly onClose: () => void }) {
  return (
    <Dialog open={props.open} onClose={props.onClose} label="New token">
      <TokenCreation onClose={props.onClose} />
    </Dialog>
  );
}

/**
 * Holds the new token in state that unmounts with the dialog, so that a response that arrives after the dialog closes
 * is not shown the next time it opens.
 */
function TokenCreation({ onClose }: { readonly onClose: () => void }) {
  const [token, setToken] = useState<string>();
  if (token === undefined) return <TokenForm onDone={setToken} />;
  return (
    <div className="flex flex-col gap-3 p-5">
      <Note kind="info" title="Copy it now.">
        Only its hash is stored, so it is not shown again.
      </Note>
      <SecretOnce label="Token" secret={token} />
      <div className="flex justify-end">
        <Button kind="solid" onClick={onClose}>
          Done
        </Button>
      </div>
    </div>
  );
}

function TokenForm({ onDone }: { readonly onDone: (token: string) => void }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.tokens.list.queryFilter());
  const create = useMutation(
    trpc.tokens.create.mutationOptions({
      onSuccess: ({ token }) => refresh().then(() => onDone(token)),
    }),
  );
  const [scopes, setScopes] = useState<Scopes>([]);
  const [wantsLimit, setWantsLimit] = useState(false);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const days = Number(form.get("days"));
    create.mutate({
      name: String(form.get("name")),
      scopes: form.getAll("scope").map(String) as Scopes,
      ...limitsOf(form),
      ...(days > 0 ? { days } : {}),
    });
  };
  return (
    <form className="flex min-h-0 flex-col gap-4 overflow-y-auto p-5" onSubmit={submit}>
      <TextField
        label="Name"
        hint="who or what will use it"
        name="name"
        required
        maxLength={100}
        autoFocus
      />
      <fieldset>
        <legend className="mb-1 text-12 font-strong">Scope</legend>
        <div className="flex flex-col gap-2">
          {Object.entries(SCOPE_LABELS).map(([scope, words]) => (
            <Checkbox
              key={scope}
              label={words}
              name="scope"
              value={scope}
              onChange={({ target: { form } }) =>
                form && setScopes(new FormData(form).getAll("scope") as Scopes)
              }
            />
          ))}
        </div>
      </fieldset>
      <Checkbox
        label="Limit to some machines or topics"
        checked={wantsLimit}
        onChange={(event) => setWantsLimit(event.target.checked)}
      />
      {wantsLimit && <LimitFields scopes={scopes} />}
      <LabelledSelect label="Expires" name="days" defaultValue="90">
        {DAYS.map((days) => (
          <option key={days} value={days}>
            after {days} days
          </option>
        ))}
        <option value="0">never</option>
      </LabelledSelect>
      {create.error && <Note kind="bad">{messageOf(create.error)}</Note>}
      <div className="flex justify-end">
        <Button
          type="submit"
          kind="solid"
          disabled={create.isPending || (wantsLimit && !canBeLimited(scopes))}
        >
          Create token
        </Button>
      </div>
    </form>
  );
}
