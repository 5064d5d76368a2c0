import {
  addressesOf,
  findDocument,
  listCurrentDocuments,
  listImportedServices,
  listReceivers,
  type MatchedService,
  type MessageAddress,
  type MessageData,
  messageData,
  type OutlineMessage,
  outlineOf,
  type ProjectDocument,
  type StoredDocument,
  sampleEnvelopes,
  withConsoleUrl,
  withObserved,
  withOtherProjects,
} from "@sagascope/core/internal";
import { fromPg, type Sql } from "@sagascope/core/postgres";
import { checkRecentEvents, type DeclaredMessage } from "./check-recent-events.ts";
import type { DocumentSource } from "./get-document.ts";
import { listProjectDocuments } from "./list-project-documents.ts";
import { listFeeds, listObservers, listSubscribers, type TypeParty } from "./list-type-parties.ts";

/** Everything that the projects and imported services say about one event type. */
export interface EventTypeView extends ReturnType<typeof checkRecentEvents> {
  /** The document whose message stands for the type: a producer's, if there is one. Null if none has the type. */
  readonly source: {
    readonly kind: StoredDocument["kind"];
    readonly name: string;
    readonly message: string;
  } | null;
  /** The data as an imported producer declares it, if `source` is only a consumer. */
  readonly imported: { readonly name: string; readonly data: MessageData } | null;
  readonly producers: readonly TypeParty[];
  readonly consumers: readonly TypeParty[];
  readonly addresses: readonly MessageAddress[];
  /** The commands that this type replies to. */
  readonly repliesTo: readonly string[];
  /** The attributes that it must copy from them. */
  readonly copied: readonly string[];
  readonly openLetters: number;
}

interface Mention extends DeclaredMessage {
  readonly stored: StoredDocument;
  readonly isSent: boolean;
}

const DOCUMENTS_MAX = 500;

/**
 * Collect an event type from the current documents and routes, and check its recent events.
 *
 * @param isLimited - whether the caller's role is limited to machines, and so cannot read feeds
 */
export async function getEventType(
  { prisma, pool, consoleUrl }: DocumentSource,
  type: string,
  isLimited: boolean,
): Promise<EventTypeView> {
  const sql = fromPg(pool);
  const [documents, services, systems, observers, openLetters] = await Promise.all([
    listCurrentDocuments(sql, { kind: "machine", type, limit: DOCUMENTS_MAX }),
    listImportedServices(sql),
    listProjectDocuments(prisma),
    listObservers(prisma, type),
    prisma.deadLetter.count({ where: { eventType: type, resolvedAt: null } }),
  ]);
  const imported = await Promise.all(
    services
      .filter(({ passages }) => passages.some((one) => one.type === type))
      .map(async (service) => {
        const stored = await findDocument(sql, "import", service.name);
        return stored ? mentionsIn(stored, type, service) : [];
      }),
  );
  const mentions = [...imported.flat(), ...documents.flatMap((stored) => mentionsIn(stored, type))];
  const topics = [
    ...new Set([...mentions.flatMap((one) => one.topics), ...observers.map((one) => one.topic)]),
  ];
  const [subscribers, feeds, samples] = await Promise.all([
    listSubscribers(prisma, type, topics),
    isLimited ? [] : listFeeds(prisma, type, topics),
    sampleEnvelopes(
      sql,
      topics.map((topic) => ({ topic, type, direction: "sends" })),
    ),
  ]);
  const receivers = (await listReceivers(sql))
    .filter(({ types }) => types.includes(type))
    .map(({ name, topic }): TypeParty => ({ kind: "observer", name, project: null, topic }));
  const ofMachines = mentions.filter(({ stored }) => stored.kind === "machine");
  const ofImports = mentions.filter(({ stored }) => stored.kind === "import");
  const [documented] = [...byAuthority(ofMachines), ...byAuthority(ofImports)];
  const source = documented ?? (observers.length > 0 ? await findObserved(sql, type) : undefined);
  const [producer] = byAuthority(ofImports).filter((one) => one.isSent && hasFields(one));
  const senders = [...ofMachines, ...ofImports].filter(({ isSent }) => isSent).map(partyOf);
  const requests = ofMachines.filter(({ isSent }) => isSent);
  const commands = mentions
    .flatMap(({ document }) => outlineOf(document).messages)
    .filter(({ replies }) => replies?.includes(type));
  return {
    source: source
      ? {
          kind: source.stored.kind,
          name: source.name,
          message: source.message.key,
        }
      : null,
    imported:
      producer && !source?.isSent
        ? { name: producer.name, data: messageData(producer.document, producer.message) }
        : null,
    producers: distinct([...senders, ...observers, ...servicesFor(commands, ofMachines)]),
    consumers: [
      ...subscribers.filter(({ kind }) => kind === "machine"),
      ...distinct([
        ...ofImports.filter(({ isSent }) => !isSent).map(partyOf),
        ...receivers,
        ...servicesFor(
          requests.map(({ message }) => message),
          requests,
        ),
      ]),
      ...subscribers.filter(({ kind }) => kind === "relay"),
      ...feeds,
    ],
    addresses: listAddresses(ofMachines, systems, consoleUrl),
    repliesTo: [...new Set(commands.map((command) => command.type))],
    copied: [...new Set(commands.flatMap(({ copied = [] }) => copied))],
    openLetters,
    ...checkRecentEvents(byAuthority(mentions), samples),
  };
}

/** The type's message in the system document of a project that observes it. */
async function findObserved(sql: Sql, type: string): Promise<Mention | undefined> {
  for (const system of await listCurrentDocuments(sql, { kind: "system", limit: DOCUMENTS_MAX })) {
    const [mention] = mentionsIn(await withObserved(sql, system), type);
    if (mention !== undefined) return mention;
  }
  return undefined;
}

/** @param service - for an imported document: the events that its messages describe, under whichever name and address */
function mentionsIn(stored: StoredDocument, type: string, service?: MatchedService): Mention[] {
  const { name, document } = stored;
  return outlineOf(document).messages.flatMap((message) => {
    const { topic, direction } = message;
    if (topic === null) return [];
    const matched = service?.messages.find(({ key }) => key === message.key)?.events ?? [];
    const events = matched.length > 0 ? matched : [{ topic, type: message.type }];
    const topics = events.flatMap((one) => (one.type === type ? one.topic : []));
    if (topics.length === 0) return [];
    return { stored, name, document, message, topics, isSent: direction === "sends" };
  });
}

/** Producers first, and among equals those that declare a schema. */
function byAuthority(mentions: readonly Mention[]): Mention[] {
  const rankOf = ({ isSent, document, message }: Mention) =>
    2 * Number(isSent) + Number(messageData(document, message).origin === "declared");
  return mentions.toSorted((one, other) => rankOf(other) - rankOf(one));
}

function hasFields({ document, message }: Mention): boolean {
  return messageData(document, message).fields.length > 0;
}

function partyOf({ stored: { kind, name, project }, topics }: Mention): TypeParty {
  return { kind: kind === "import" ? kind : "machine", name, project, topic: topics.at(-1) ?? "" };
}

/** Nobody sends from outside what a machine publishes on the same topic, so those addresses are left out. */
function listAddresses(
  mentions: readonly Mention[],
  systems: readonly ProjectDocument[],
  consoleUrl: string | undefined,
): MessageAddress[] {
  const published = mentions.flatMap(({ isSent, topics }) => (isSent ? topics : []));
  const addresses = mentions
    .filter(({ isSent, message }) => isSent || !published.includes(`${message.topic}`))
    .flatMap(({ stored, document, message }) => {
      const whole = withOtherProjects(document, stored.project, systems);
      return addressesOf(consoleUrl ? withConsoleUrl(whole, consoleUrl) : whole, message);
    });
  return [...new Map(addresses.map((one) => [JSON.stringify(one), one])).values()];
}

/** The services that perform these commands, on the topics of `mentions`. */
function servicesFor(
  commands: readonly OutlineMessage[],
  mentions: readonly Mention[],
): TypeParty[] {
  return commands.flatMap(({ service: name }) =>
    name === undefined
      ? []
      : mentions.map((one) => ({
          ...partyOf(one),
          kind: "observer" as const,
          name,
          project: null,
        })),
  );
}

/** A service may be imported, observed and named in a request. The first of these is listed. */
function distinct(parties: readonly TypeParty[]): TypeParty[] {
  const keys = parties.map(({ kind, name, topic }) =>
    JSON.stringify([kind === "machine", name, topic]),
  );
  return parties.filter((_, at) => keys.indexOf(keys[at] ?? "") === at);
}
