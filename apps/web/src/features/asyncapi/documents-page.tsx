"use client";

import { formatPlural } from "@/lib/format-number.ts";
import { useRowKeys } from "@/lib/keys/use-row-keys.ts";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { DocumentActions } from "./components/document-actions.tsx";

type List = RouterOutputs["asyncapi"]["list"];

const REFRESH_MS = 2_000; // the list of machines changes only when a worker starts

const GROUPS = [
  { kind: "machine", title: "Machines", none: "No machine is registered." },
  { kind: "system", title: "Systems", none: "No project is registered." },
  { kind: "import", title: "Imported services", none: "No document was imported." },
] as const;

export function DocumentsPage() {
  const trpc = useTRPC();
  const query = useLiveQuery(
    trpc.asyncapi.list.queryOptions(),
    { deadLetters: true, workers: true },
    { intervalMs: REFRESH_MS },
  );
  return (
    <>
      <PageTitle
        title="AsyncAPI"
        sub="The events each machine consumes and publishes, from its running chart"
        actions={<DocumentActions />}
      />
      <QueryView
        query={query}
        what="documents"
        consequence="There may be documents."
        rows={6}
        className="flex-1"
      >
        {(list) => <Documents list={list} />}
      </QueryView>
    </>
  );
}

function Documents({ list }: { readonly list: List }) {
  const isLimited = useIsLimitedRole();
  const { rowProps } = useRowKeys(
    GROUPS.flatMap(({ kind }) => list.rows.filter((row) => row.kind === kind)).map(
      ({ kind, name }) => ({
        id: `${kind} ${name}`,
        href: paths.asyncapiDocument(kind, name),
      }),
    ),
  );
  return (
    <>
      {list.observed.length > 0 && <ObservedCard services={list.observed} />}
      {GROUPS.map(({ kind, title, none }) => {
        const rows = list.rows.filter((row) => row.kind === kind);
        return (
          <Card key={kind} label={title} className="flex flex-none flex-col overflow-hidden">
            <CardHeader title={title} sub={String(rows.length)} />
            {rows.length > 0 ? (
              <DocumentsTable title={title} rows={rows} rowProps={rowProps} />
            ) : isLimited ? (
              <p className="px-3.5 py-3 text-12 text-ink-3">None that your role can see.</p>
            ) : (
              <p className="px-3.5 py-3 text-12 text-ink-3">
                {none}{" "}
                {kind === "import"
                  ? "Import an external service's AsyncAPI document to list it here and name it in conversations."
                  : "They appear when a worker starts with a project that has any."}
              </p>
            )}
          </Card>
        );
      })}
      {list.more && (
        <p className="text-12 text-ink-3">The first {list.rows.length}; there are more.</p>
      )}
    </>
  );
}

function ObservedCard({ services }: { readonly services: List["observed"] }) {
  const title = "Observed services";
  return (
    <Card label={title} className="flex flex-none flex-col overflow-hidden">
      <CardHeader title={title} sub="Open an event type for its schema, inferred from traffic" />
      <Table caption={title} className="table-fixed">
        <TableHead>
          <Th className="w-1/4">Name</Th>
          <Th>Receives</Th>
          <Th>Sends</Th>
        </TableHead>
        <tbody>
          {services.map(({ name, receives, sends }) => (
            <Tr key={name}>
              <Td className="mono truncate font-strong">{name}</Td>
              <TypesCell types={receives} />
              <TypesCell types={sends} />
            </Tr>
          ))}
        </tbody>
      </Table>
    </Card>
  );
}

function TypesCell({ types }: { readonly types: readonly string[] }) {
  return (
    <Td>
      <div className="flex flex-wrap gap-x-3 py-1 whitespace-normal wrap-anywhere">
        {types.map((type) => (
          <Link
            key={type}
            href={paths.eventType(type)}
            className="mono link min-h-6 content-center"
          >
            {type}
          </Link>
        ))}
      </div>
    </Td>
  );
}

function DocumentsTable(props: {
  readonly title: string;
  readonly rows: List["rows"];
  readonly rowProps: ReturnType<typeof useRowKeys>["rowProps"];
}) {
  return (
    <Table caption={props.title} className="table-fixed">
      <TableHead>
        <Th className="narrow:w-1/4">Name</Th>
        <Th className="max-narrow:hidden">Project</Th>
        <Th className="max-narrow:hidden">Version</Th>
        <Th end className="max-narrow:hidden">
          Receives
        </Th>
        <Th end className="max-narrow:hidden">
          Sends
        </Th>
        <Th className="w-32">Open dead letters</Th>
        <Th end className="max-narrow:hidden">
          Versions
        </Th>
        <Th end className="max-narrow:hidden">
          Since
        </Th>
      </TableHead>
      <tbody>
        {props.rows.map((row) => (
          <Tr key={row.name} {...props.rowProps(`${row.kind} ${row.name}`)}>
            <Td className="truncate font-strong">
              <Link
                href={paths.asyncapiDocument(row.kind, row.name)}
                className="mono hover:underline"
              >
                {row.name}
              </Link>
            </Td>
            <Td className="text-ink-2 max-narrow:hidden">{row.project ?? "outside"}</Td>
            <Td className="truncate max-narrow:hidden">{row.version}</Td>
            <Td end className="max-narrow:hidden">
              {row.receives}
            </Td>
            <Td end className="max-narrow:hidden">
              {row.sends}
            </Td>
            <Td className="text-red">
              {row.openLetters > 0 && formatPlural(row.openLetters, "dead letter")}
            </Td>
            <Td end className="text-ink-2 max-narrow:hidden">
              {row.versions}
            </Td>
            <Td end className="text-ink-2 max-narrow:hidden">
              <Time at={row.registeredAt} />
            </Td>
          </Tr>
        ))}
      </tbody>
    </Table>
  );
}
