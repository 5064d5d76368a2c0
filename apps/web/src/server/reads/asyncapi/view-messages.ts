import { defaultEventName, type JsonObject, type JsonValue } from "@sagascope/core";
import { type PublicationSpec, parseChart, publicationsOf } from "@sagascope/core/charts";
import type { MatchedMessage, MatchedService, StoredDocument } from "@sagascope/core/internal";
import {
  addressesOf,
  fieldOf,
  type MessageAddress,
  type MessageData,
  messageData,
  type OutlineMessage,
} from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { readLabels } from "../charts/chart-labels.ts";

/** A message, with details from its chart and routes. */
export interface MessageView
  extends Pick<
    OutlineMessage,
    | "key"
    | "direction"
    | "type"
    | "title"
    | "summary"
    | "channel"
    | "topic"
    | "contentType"
    | "parties"
    | "dataSchema"
    | "plainJson"
    | "isObserved"
  > {
  /** For the current version of an imported document: the events that it describes, if it reaches a project's topic. */
  readonly events?: MatchedMessage["events"] | undefined;
  readonly data: MessageData;
  /** The project or service that declares `data`, if it is not the document's own. */
  readonly declaredBy: string | undefined;
  readonly addresses: readonly MessageAddress[];
  readonly keys: readonly KeyView[];
  readonly replies: readonly string[];
  /** The attributes that a reply must copy. */
  readonly copied: readonly string[];
  readonly bindings: JsonObject;
  readonly examples: readonly JsonValue[];
  /** The chart event that the message maps to. */
  readonly event: string | undefined;
  /** The places in the chart that publish the message. */
  readonly publishedAt: readonly {
    readonly from: string;
    readonly event: string | null;
    readonly stateLabel?: string;
    readonly eventLabel?: string | null;
  }[];
}

/** The field that selects a machine's instance, and the one that is used if an event lacks it. */
export interface KeyView {
  readonly machine: string;
  readonly field: string;
  readonly fallback: string | undefined;
}

const ROUTES_MAX = 1_000;

export async function viewMessages(
  prisma: PrismaClient,
  stored: StoredDocument,
  document: JsonObject,
  messages: readonly OutlineMessage[],
  service?: MatchedService,
): Promise<MessageView[]> {
  const events = await listEvents(prisma, stored);
  const publications = await listPublications(prisma, stored);
  const labels = (await readLabels(prisma, [stored]))(stored);
  return messages.map((message) => ({
    key: message.key,
    direction: message.direction,
    type: message.type,
    events: service && (service.messages.find(({ key }) => key === message.key)?.events ?? []),
    title: message.title,
    summary: message.summary,
    channel: message.channel,
    topic: message.topic,
    contentType: message.contentType,
    parties: message.parties,
    dataSchema: message.dataSchema,
    bindings: message.bindings,
    examples: message.examples,
    plainJson: message.plainJson,
    ...(message.isObserved && { isObserved: true }),
    data: messageData(document, message),
    declaredBy: message.declaredBy,
    addresses: addressesOf(document, message),
    keys: (message.keys ?? []).map(({ machine, location, fallback }) => ({
      machine,
      field: fieldOf(location),
      fallback: fallback && fieldOf(fallback),
    })),
    replies: message.replies ?? [],
    copied: message.copied ?? [],
    event:
      message.direction === "receives"
        ? events.find(({ topic, type }) => topic === message.topic && type === message.type)?.event
        : undefined,
    publishedAt:
      message.direction === "sends"
        ? publications
            .filter(({ type }) => type === message.type)
            .map(({ from, event }) => ({
              from,
              event,
              stateLabel: labels.state(from),
              eventLabel: event && labels.event(event),
            }))
        : [],
  }));
}

async function listEvents(prisma: PrismaClient, { kind, name }: StoredDocument) {
  if (kind !== "machine") return [];
  const rows = await prisma.subscription.findMany({
    where: { sink: name, kind: "queue", type: { not: "*" } },
    select: { topic: true, type: true, event: true },
    take: ROUTES_MAX,
  });
  return rows.map(({ topic, type, event }) => ({
    topic,
    type,
    event: event ?? defaultEventName(type),
  }));
}

async function listPublications(
  prisma: PrismaClient,
  { chartId }: StoredDocument,
): Promise<readonly PublicationSpec[]> {
  if (chartId === null) return [];
  const row = await prisma.machineVersion.findUnique({ where: { id: chartId } });
  return row ? publicationsOf(parseChart(row.chart)) : [];
}
