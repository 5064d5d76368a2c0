"use client";

import { useQuery } from "@tanstack/react-query";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { MessageCard } from "./components/message-card.tsx";
import { PartiesCard } from "./components/parties-card.tsx";
import { RecentEventsCard, SchemaWarnings } from "./components/recent-events-card.tsx";
import { TypesCard } from "./components/types-card.tsx";
import { type EventType, messageOfType } from "./document.ts";

const REFRESH_MS = 5_000; // each read validates the recent events
const CHANGES = { anyCorrelation: true, deadLetters: true } as const;

/** One event type across all projects and imported services. */
export function EventTypePage({ type }: { readonly type: string }) {
  const trpc = useTRPC();
  const isLimited = useIsLimitedRole();
  const query = useLiveQuery(trpc.asyncapi.eventType.queryOptions({ type }), CHANGES, {
    intervalMs: REFRESH_MS,
  });
  const none = isLimited ? "None among your role's machines." : "None is registered or imported.";
  return (
    <>
      <PageTitle
        title="Event type"
        sub={
          isLimited
            ? "As far as your role's machines send or receive it"
            : "Across all projects and imported services"
        }
      />
      <QueryView
        query={query}
        what="the event type"
        consequence="It may still be in use."
        rows={12}
      >
        {(view) => (
          <>
            <SchemaWarnings checks={view.checks} />
            <div className="grid min-h-0 flex-1 gap-3.5 narrow:grid-cols-[240px_minmax(0,1fr)] wide:grid-cols-[260px_minmax(0,1fr)_300px]">
              <TypesCard current={type} />
              {view.source ? (
                <TypeMessage type={type} view={view} source={view.source} />
              ) : (
                <NoDocument type={type} />
              )}
              <div className="flex min-h-0 flex-col gap-3.5 max-wide:col-span-full wide:overflow-y-auto">
                <PartiesCard title="Producers" parties={view.producers} none={none} />
                <PartiesCard title="Consumers" parties={view.consumers} none={none} />
                <RecentEventsCard type={type} view={view} />
              </div>
            </div>
          </>
        )}
      </QueryView>
    </>
  );
}

function TypeMessage(props: {
  readonly type: string;
  readonly view: EventType;
  readonly source: NonNullable<EventType["source"]>;
}) {
  const { view, source } = props;
  const { kind, name } = source;
  const trpc = useTRPC();
  const query = useQuery(trpc.asyncapi.get.queryOptions({ kind, name }));
  const traffic = useLiveQuery(trpc.asyncapi.traffic.queryOptions({ kind, name }), CHANGES, {
    intervalMs: REFRESH_MS,
  });
  return (
    <QueryView query={query} what="the schema" consequence="It still applies." rows={12}>
      {(document) => {
        const message = document.messages.find(({ key }) => key === source.message);
        return message ? (
          <MessageCard
            message={messageOfType(message, view, props.type)}
            document={document}
            changes={undefined}
            traffic={traffic.data}
            ofType={view}
          />
        ) : (
          <Card>
            <EmptyState title="The document has changed." because="filtered">
              Reload the page.
            </EmptyState>
          </Card>
        );
      }}
    </QueryView>
  );
}

function NoDocument({ type }: { readonly type: string }) {
  return (
    <Card>
      <EmptyState
        title="No document describes this type."
        because="filtered"
        action={<ButtonLink href={paths.asyncapi()}>All documents</ButtonLink>}
      >
        No machine or imported service that you can see sends or receives{" "}
        <span className="mono wrap-anywhere">{type}</span> on a topic.
      </EmptyState>
    </Card>
  );
}
