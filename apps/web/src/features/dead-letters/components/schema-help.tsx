import { useQuery } from "@tanstack/react-query";
import { paths } from "@/lib/paths.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { SchemaFields } from "@/ui/schema-fields.tsx";
import { Td } from "@/ui/table.tsx";

type Schema = RouterOutputs["deadLetters"]["schema"];

const ORIGINS = {
  declared: "declared; invalid data is rejected",
  inferred: "inferred from recorded envelopes; not validated",
  named: "no schema is declared, but these fields are known",
  any: "any object: no fields are declared",
} as const;

/** The schema that a dead letter's data must match, field by field. */
export function LetterSchema({ letterId }: { readonly letterId: string }) {
  const schema = useQuery(useTRPC().deadLetters.schema.queryOptions({ id: letterId }));
  return (
    <QueryView query={schema} what="the schema" consequence="The check still runs." rows={4}>
      {(found) => <SchemaHelp schema={found} />}
    </QueryView>
  );
}

function SchemaHelp({ schema }: { readonly schema: Schema }) {
  if (schema === null) {
    return (
      <p className="text-12 text-ink-3">
        No schema is published for this event type. The dry run shows whether the data is accepted.
      </p>
    );
  }
  const { machineId, version, data } = schema;
  return (
    <section aria-label="Schema">
      <header className="mb-1 flex items-center gap-2">
        <h3 className="text-13 font-semibold">Schema</h3>
        <span className="min-w-0 truncate text-12 text-ink-3">{ORIGINS[data.origin]}</span>
        <ButtonLink size="sm" kind="ghost" className="ml-auto" href={paths.asyncapiOf(machineId)}>
          {machineId}
          {versionSuffix(version)}
        </ButtonLink>
      </header>
      {data.fields.length > 0 && (
        <div className="max-h-56 overflow-auto rounded-2 border border-line">
          <SchemaFields
            fields={data.fields}
            renderMeaning={({ meaning }) => (
              <Td className="max-w-48 truncate text-ink-2" title={meaning}>
                {meaning}
              </Td>
            )}
          />
        </div>
      )}
      {data.isCut && <p className="mt-1 text-12 text-ink-3">Only the first fields are shown.</p>}
    </section>
  );
}
