import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";

/** Whether a token with these scopes can be limited to certain machines or topics. */
export function canBeLimited(scopes: readonly string[]): boolean {
  return scopes.length > 0 && !scopes.includes("administer") && !scopes.includes("metrics");
}

/** The fields for the machine and topic lists that a limited token with these scopes requires. */
export function LimitFields({ scopes }: { readonly scopes: readonly string[] }) {
  if (!canBeLimited(scopes)) {
    return (
      <Note kind="info">
        Only ingest, client, read and operate can be limited. Choose among those.
      </Note>
    );
  }
  return (
    <>
      {scopes.some((scope) => scope !== "ingest") && (
        <TextField
          label="Machines"
          hint="comma-separated; a dead-letter source as source:name"
          name="machines"
          required
        />
      )}
      {scopes.includes("ingest") && (
        <TextField
          label="Topics"
          hint="comma-separated; events reach every consumer of these topics"
          name="topics"
          required
        />
      )}
    </>
  );
}

/** Read the lists from the form's {@link LimitFields}. */
export function limitsOf(form: FormData): { machines?: string[]; topics?: string[] } {
  const namesOf = (list: string) =>
    String(form.get(list))
      .split(",")
      .map((name) => name.trim())
      .filter(Boolean);
  return Object.fromEntries(
    ["machines", "topics"].filter((list) => form.has(list)).map((list) => [list, namesOf(list)]),
  );
}
