"use client";

import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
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
  return props.open && <TokenForm onClose={props.onClose} />;
}

function TokenForm({ onClose }: { readonly onClose: () => void }) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.tokens.list.queryFilter());
  const create = useMutation(trpc.tokens.create.mutationOptions({ onSuccess: refresh }));
  const [scopes, setScopes] = useState<Scopes>([]);
  const [wantsLimit, setWantsLimit] = useState(false);
  const submit = ({ form }: { readonly form: FormData }) => {
    const days = Number(form.get("days"));
    create.mutate({
      name: String(form.get("name")),
      scopes: form.getAll("scope").map(String) as Scopes,
      ...limitsOf(form),
      ...(days > 0 ? { days } : {}),
    });
  };
  return (
    <FormDialog
      label="New token"
      verb="Create token"
      mutations={[create]}
      isDisabled={wantsLimit && !canBeLimited(scopes)}
      onSubmit={submit}
      onClose={onClose}
      result={
        create.data && (
          <>
            <Note kind="info" title="Copy it now.">
              Only its hash is stored, so it is not shown again.
            </Note>
            <SecretOnce label="Token" secret={create.data.token} />
            {create.data.warnings.length > 0 && (
              <Note kind="warn" title="Check the token's limits.">
                The token was created, but {create.data.warnings.join(", and ")}. If a name is
                misspelled, revoke the token and create another.
              </Note>
            )}
          </>
        )
      }
    >
      <TextField label="Name" hint="who or what will use it" name="name" required maxLength={100} />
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
    </FormDialog>
  );
}
