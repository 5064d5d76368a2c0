import { UNADDRESSED_TEXT, UNMATCHED_TEXT } from "@sagascope/core/internal/words";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { CopyButton } from "@/ui/copy-button.tsx";
import {
  type Changes,
  type Document,
  describePublication,
  type EventType,
  eventsOf,
  type Message,
  type Traffic,
  trafficOf,
} from "../document.ts";
import { hashLink } from "../use-hash.ts";
import { Bindings } from "./channel-card.tsx";
import { FieldsTable } from "./fields-table.tsx";
import { MessageExample } from "./message-example.tsx";
import { MessageFacts } from "./message-facts.tsx";

export function MessageCard(props: {
  readonly message: Message;
  readonly document: Document;
  readonly changes: Changes | undefined;
  readonly traffic: Traffic | undefined;
  /** Set on the page of the message's type, where the card stands for every document. */
  readonly ofType?: EventType;
}) {
  const { message, document, changes, traffic, ofType } = props;
  const seen = trafficOf(message, traffic);
  const { id } = (seen?.example.value ?? {}) as { readonly id?: unknown };
  const isBroken = id !== undefined && ofType?.checks.some((check) => check.id === id);
  const verb = message.direction === "sends" ? "sent" : "received";
  return (
    <Card label="Message" className="flex min-h-0 flex-col overflow-hidden">
      <div className="flex-none border-b border-line px-3.5 py-3">
        <div className="flex flex-wrap items-center gap-2">
          <h2 className="mono min-w-0 text-14 font-semibold wrap-anywhere">{message.type}</h2>
          <Chip glyph={message.direction === "sends" ? "send" : "enter"}>
            {ofType
              ? `${verb} by ${document.kind === "system" ? message.parties.join(", ") : document.name}`
              : verb}
          </Chip>
          {!ofType && (
            <span className="ml-auto flex flex-none items-center gap-1">
              {message.topic !== null && (
                <ButtonLink
                  size="sm"
                  kind="ghost"
                  href={paths.eventType(eventsOf(message)[0]?.type ?? message.type)}
                >
                  Producers and consumers
                </ButtonLink>
              )}
              <CopyLink name={message.key} />
            </span>
          )}
        </div>
        <MessageDescription message={message} isMachine={document.kind === "machine"} />
      </div>
      <div className="min-h-0 flex-1 overflow-y-auto">
        <MessageFacts message={message} ofType={ofType} />
        <FieldsTable message={message} changes={changes} />
        {!message.isObserved && (
          <MessageExample message={message} document={document} seen={seen} isBroken={isBroken} />
        )}
        <div className="px-3.5 pb-3">
          <Bindings bindings={message.bindings} />
        </div>
      </div>
    </Card>
  );
}

function CopyLink({ name }: { readonly name: string }) {
  const address =
    typeof window === "undefined"
      ? ""
      : `${window.location.origin}${window.location.pathname}${window.location.search}${hashLink(name)}`;
  return <CopyButton iconOnly glyph="link" label="Copy a link to this message" text={address} />;
}

function MessageDescription(props: { readonly message: Message; readonly isMachine: boolean }) {
  const { summary, topic, events, parties, contentType, data, plainJson } = props.message;
  return (
    <p className="mt-0.5 text-12 leading-[19px] text-ink-2">
      {props.isMachine ? <ChartUsage message={props.message} /> : summary && <>{summary} </>}
      {parties.length > 0 && <>By {parties.join(", ")}. </>}
      {topic !== null && (
        <>
          {events ? "Address" : "Topic"} <span className="mono">{topic}</span>,{" "}
        </>
      )}
      {data.isEnvelope ? "CloudEvents 1.0, JSON" : contentType || "no content type"}.
      {events && <Match events={events} hasAddress={topic !== null} />}
      {plainJson && (
        <span className="block">
          <b className="font-strong text-ink">Plain JSON on the broker.</b> {plainJson}
        </span>
      )}
    </p>
  );
}

function Match({
  events,
  hasAddress,
}: {
  readonly events: NonNullable<Message["events"]>;
  readonly hasAddress: boolean;
}) {
  const advice = hasAddress ? UNMATCHED_TEXT : UNADDRESSED_TEXT;
  return (
    <span className="block">
      <b className="font-strong text-ink">{events.length === 0 ? "Not matched." : "Matched"}</b>{" "}
      {events.length === 0
        ? advice
        : `to ${events.map(({ topic, type }) => `${type} on the topic ${topic}`).join(", ")}.`}
    </span>
  );
}

function ChartUsage({ message }: { readonly message: Message }) {
  const { direction, event, publishedAt, topic } = message;
  // A command's summary names the service that it goes to.
  if (message.replies.length > 0) return <>{message.summary} </>;
  if (direction === "sends")
    return <>Published {publishedAt.map(describePublication).join("; ")}. </>;
  if (topic === null) return <>The chart accepts it, but no route delivers it. </>;
  return event === undefined ? null : (
    <>
      Becomes <span className="mono">{event}</span> in the chart.{" "}
    </>
  );
}
