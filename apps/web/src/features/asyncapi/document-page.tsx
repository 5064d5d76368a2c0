"use client";

import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { NotFoundState } from "@/components/not-found-state.tsx";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { isNotFound, QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useGeneratedTypes } from "@/trpc/use-generated-types.ts";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { ChangesCard } from "./components/changes-card.tsx";
import { ChannelCard } from "./components/channel-card.tsx";
import { DocumentTitle } from "./components/document-title.tsx";
import { LiveCard } from "./components/live-card.tsx";
import { MessageCard } from "./components/message-card.tsx";
import { OperationsCard } from "./components/operations-card.tsx";
import { SchemaCard } from "./components/schema-card.tsx";
import { ServerCard } from "./components/server-card.tsx";
import { VersionsCard } from "./components/versions-card.tsx";
import {
  type Changes,
  type Document,
  type DocumentKind,
  defaultMessage,
  findMessages,
  type Message,
  type Traffic,
} from "./document.ts";
import { useHash } from "./use-hash.ts";

const REFRESH_MS = 2_000; // daily counts do not need to update faster than this

/** The AsyncAPI document of a machine, system or external service, with its recorded traffic. */
export function DocumentPage(props: { readonly kind: DocumentKind; readonly name: string }) {
  const { kind, name } = props;
  const trpc = useTRPC();
  const url = useUrlParams();
  const documentId = Number(url.get("version")) || undefined;
  const sinceId = Number(url.get("since")) || undefined;
  const document = useQuery(trpc.asyncapi.get.queryOptions({ kind, name, documentId }));
  const changes = useQuery(trpc.asyncapi.changes.queryOptions({ kind, name, documentId, sinceId }));
  const traffic = useLiveQuery(
    trpc.asyncapi.traffic.queryOptions({ kind, name }),
    { anyCorrelation: true, deadLetters: true },
    { intervalMs: REFRESH_MS },
  );
  const generated = useGeneratedTypes();
  if (isNotFound(document.error)) return <NoDocument name={name} />;
  return (
    <QueryView query={document} what="the document" consequence="It may still exist." rows={12}>
      {(read) =>
        generated ? (
          <DocumentView
            document={read}
            generated={generated}
            changes={changes.data}
            traffic={traffic.data}
            trafficError={traffic.isError && !traffic.data}
          />
        ) : (
          <LoadingState label="Loading the document" rows={12} />
        )
      }
    </QueryView>
  );
}

interface ShownProps {
  readonly document: Document;
  readonly generated: readonly string[];
  readonly changes: Changes | undefined;
  readonly traffic: Traffic | undefined;
  readonly trafficError: boolean;
}

function DocumentView({ document, generated, changes, traffic, trafficError }: ShownProps) {
  const url = useUrlParams();
  const hash = useHash();
  const text = url.get("q") ?? "";
  const matches = findMessages(document.messages, text);
  const folded = matches.filter(
    ({ direction, type }) => text === "" && direction === "sends" && generated.includes(type),
  );
  const found = matches.filter((one) => !folded.includes(one));
  const opening = useInitialMessage(found.length > 0 ? found : folded, traffic);
  const other = renderPartForHash(document, hash);
  const message = document.messages.find(({ key }) => key === hash) ?? opening;
  return (
    <>
      <DocumentTitle document={document} url={url} />
      <div className="grid min-h-0 flex-1 gap-3.5 narrow:grid-cols-[240px_minmax(0,1fr)] wide:grid-cols-[260px_minmax(0,1fr)_300px]">
        <OperationsCard
          document={document}
          changes={changes}
          found={found}
          folded={folded}
          traffic={traffic}
          text={text}
          onText={(q) => url.set({ q })}
          current={other ? hash : message?.key}
        />
        {other ??
          (message ? (
            <MessageCard
              message={message}
              document={document}
              changes={changes}
              traffic={traffic}
            />
          ) : (
            <NoMessage
              isSilent={document.messages.length === 0}
              onClear={() => url.set({ q: undefined })}
            />
          ))}
        <div className="flex min-h-0 flex-col gap-3.5 max-wide:col-span-full wide:overflow-y-auto">
          {message && !other && (
            <LiveCard
              message={message}
              document={document}
              traffic={traffic}
              hasFailed={trafficError}
            />
          )}
          {changes?.since && <ChangesCard changes={changes} document={document} />}
          <VersionsCard document={document} since={changes?.since?.documentId} />
        </div>
      </div>
    </>
  );
}

/** The card for the schema, channel or server named in the URL hash, if any. */
function renderPartForHash(document: Document, hash: string): ReactNode {
  const dot = hash.indexOf(".");
  const name = hash.slice(dot + 1);
  const part = hash.slice(0, Math.max(0, dot));
  if (part === "schema" && Object.hasOwn(document.schemas, name)) {
    return <SchemaCard name={name} schema={document.schemas[name]} />;
  }
  const channel = document.channels.find(({ key }) => key === name);
  if (part === "channel" && channel) return <ChannelCard channel={channel} document={document} />;
  const server = document.servers.find((each) => each.name === name);
  return part === "server" && server ? <ServerCard server={server} /> : undefined;
}

/**
 * The initially selected message. It is fixed once traffic first loads, so that the selection does not change while the
 * user reads.
 */
function useInitialMessage(
  found: readonly Message[],
  traffic: Traffic | undefined,
): Message | undefined {
  const [kept, setKept] = useState<string>();
  const opening = defaultMessage(found, traffic);
  if (kept === undefined && traffic && opening) setKept(opening.key);
  return found.find(({ key }) => key === kept) ?? opening;
}

function NoMessage(props: { readonly isSilent: boolean; readonly onClear: () => void }) {
  return (
    <Card className="flex flex-col">
      {props.isSilent ? (
        <EmptyState title="It sends and receives no messages." because="filtered">
          The document names no operation.
        </EmptyState>
      ) : (
        <EmptyState
          title="No matching messages."
          because="filtered"
          action={
            <button type="button" className="link" onClick={props.onClear}>
              Show all messages
            </button>
          }
        />
      )}
    </Card>
  );
}

function NoDocument({ name }: { readonly name: string }) {
  return (
    <Card>
      <NotFoundState
        title="Document not found."
        machineId={name}
        action={<ButtonLink href={paths.asyncapi()}>All documents</ButtonLink>}
      >
        Nothing is registered or imported as <span className="mono">{name}</span>, or not with this
        version.
      </NotFoundState>
    </Card>
  );
}
