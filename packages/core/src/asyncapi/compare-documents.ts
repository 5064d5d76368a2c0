import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { compareSchemas, type SchemaEffect } from "../schemas/compare-schemas.ts";
import { hasCurrentFormat, inFormerFormat } from "./document-format.ts";
import { type Outline, type OutlineMessage, outlineOf } from "./outline.ts";

/**
 * How a change affects producers and consumers: it breaks them, it does not, or that cannot be determined
 * automatically.
 */
export type ChangeClass = "breaking" | "compatible" | "unclear";

/** One difference between two documents. */
export interface DocumentChange {
  readonly class: ChangeClass;
  /** What changed: a message's type, a server's name or a channel's address; empty for the document itself. */
  readonly about: string;
  readonly direction: "receives" | "sends" | undefined;
  /** The changed field within the item named by `about`, such as `data.total`; empty for the whole item. */
  readonly path: string;
  /** A description, such as `is now required`. */
  readonly what: string;
  readonly before: JsonValue | undefined;
  readonly after: JsonValue | undefined;
}

const ORDER: readonly ChangeClass[] = ["breaking", "unclear", "compatible"];

/**
 * How a schema change is classified, by direction. For a received message, everything accepted before must still be
 * accepted. For a sent message, consumers must not see values that were impossible before, or lose fields that were
 * always present.
 */
const CLASS_BY_EFFECT: Readonly<
  Record<OutlineMessage["direction"], Readonly<Record<SchemaEffect, ChangeClass>>>
> = {
  receives: {
    narrower: "breaking",
    wider: "compatible",
    added: "compatible",
    removed: "compatible",
    same: "compatible",
    unclear: "breaking",
  },
  sends: {
    narrower: "compatible",
    wider: "breaking",
    added: "compatible",
    removed: "unclear",
    same: "compatible",
    unclear: "breaking",
  },
};

/**
 * Matches the description of a change that may be either wider or narrower, such as a different pattern. Such changes
 * need manual review.
 */
const NEEDS_REVIEW = /^has a different /;

/**
 * Every difference between two AsyncAPI 3 documents of one machine, system or service, breaking ones first. Pure and
 * deterministic. `@asyncapi/diff` is not used because it compares text and ignores message direction, so it leaves most
 * schema changes unclassified.
 */
export function compareDocuments(before: JsonObject, after: JsonObject): DocumentChange[] {
  const [one, other] = comparableOutlines(before, after);
  const changes = [
    ...compareInfo(one, other),
    ...compareServers(one, other),
    ...compareMessages({ ...one, document: before }, { ...other, document: after }),
    ...compareChannels(one, other),
  ];
  return changes
    .map((change, at) => ({ change, at }))
    .sort((a, b) => ORDER.indexOf(a.change.class) - ORDER.indexOf(b.change.class) || a.at - b.at)
    .map(({ change }) => change);
}

/**
 * The outlines of both documents, reduced to what can be compared. Generated servers are left out: their addresses
 * depend on the deployment, and channel bindings already show a change of broker.
 */
function comparableOutlines(before: JsonObject, after: JsonObject): readonly [Outline, Outline] {
  const declared = (document: JsonObject): Outline => {
    const outline = outlineOf(document);
    return { ...outline, servers: outline.servers.filter(({ generated }) => !generated) };
  };
  const [one, other] = [declared(before), declared(after)];
  if (hasCurrentFormat(before) === hasCurrentFormat(after)) return [one, other];
  const isUpgrade = hasCurrentFormat(after);
  const { former, current } = isUpgrade ? inFormerFormat(one, other) : inFormerFormat(other, one);
  return isUpgrade ? [former, current] : [current, former];
}

/** The number of changes in each class. */
export function countChanges(
  changes: readonly DocumentChange[],
): Readonly<Record<ChangeClass, number>> {
  const count = (wanted: ChangeClass) => changes.filter((change) => change.class === wanted).length;
  return {
    breaking: count("breaking"),
    unclear: count("unclear"),
    compatible: count("compatible"),
  };
}

function* compareInfo(one: Outline, other: Outline): Generator<DocumentChange> {
  for (const word of ["title", "version", "description", "asyncapi"] as const) {
    if (one[word] === other[word]) continue;
    yield change(
      "compatible",
      "",
      `changed its ${word === "asyncapi" ? "AsyncAPI version" : word}`,
      one[word],
      other[word],
    );
  }
}

function* compareServers(one: Outline, other: Outline): Generator<DocumentChange> {
  for (const server of one.servers) {
    const now = other.servers.find(({ name }) => name === server.name);
    const about = `server ${server.name}`;
    if (now === undefined) yield change("breaking", about, "was removed", server.host, undefined);
    else {
      if (now.protocol !== server.protocol)
        yield change("breaking", about, "uses a different protocol", server.protocol, now.protocol);
      if (now.host !== server.host)
        yield change("breaking", about, "has a different host", server.host, now.host);
    }
  }
  for (const { name, host } of other.servers) {
    if (!one.servers.some((server) => server.name === name)) {
      yield change("compatible", `server ${name}`, "was added", undefined, host);
    }
  }
}

function* compareChannels(one: Outline, other: Outline): Generator<DocumentChange> {
  for (const channel of one.channels.filter(({ address }) => address !== null)) {
    const now = other.channels.find(({ address }) => address === channel.address);
    if (now === undefined || canonicalJson(now.bindings) === canonicalJson(channel.bindings))
      continue;
    yield change(
      "unclear",
      `topic ${channel.address}`,
      "has different broker bindings",
      channel.bindings,
      now.bindings,
    );
  }
}

type Rooted = Outline & { readonly document: JsonObject };

function* compareMessages(one: Rooted, other: Rooted): Generator<DocumentChange> {
  for (const message of one.messages) {
    const now = counterpart(message, other.messages);
    if (now === undefined) yield gone(message);
    else {
      if (now.topic !== message.topic) yield moved(message, now);
      yield* compareMessage(one, other, message, now);
    }
  }
  for (const message of other.messages) {
    if (counterpart(message, one.messages) !== undefined) continue;
    const verb = message.direction === "sends" ? "sent" : "received";
    yield {
      ...change("compatible", message.type, `is now ${verb}`, undefined, message.topic),
      direction: message.direction,
    };
  }
}

/**
 * Find the message with the same type and direction in the other document: on the same topic, or else on the topic that
 * it moved to.
 */
function counterpart(
  { type, direction, topic }: OutlineMessage,
  messages: readonly OutlineMessage[],
): OutlineMessage | undefined {
  const same = messages.filter((other) => other.type === type && other.direction === direction);
  return same.find((other) => other.topic === topic) ?? (same.length === 1 ? same[0] : undefined);
}

function gone({ type, direction, topic }: OutlineMessage): DocumentChange {
  const what = direction === "sends" ? "is no longer sent" : "is no longer received";
  return { ...change("breaking", type, what, topic, undefined), direction };
}

/**
 * Classify a change of a message's topic. Gaining a topic is compatible, because no message could arrive before. Losing
 * or changing a topic is breaking.
 */
function moved(before: OutlineMessage, after: OutlineMessage): DocumentChange {
  const { type, direction } = before;
  const found = before.topic === null ? "compatible" : "breaking";
  const what = before.topic === null ? "now has a topic" : "moved to another topic";
  return { ...change(found, type, what, before.topic, after.topic), direction };
}

function* compareMessage(
  one: Rooted,
  other: Rooted,
  before: OutlineMessage,
  after: OutlineMessage,
): Generator<DocumentChange> {
  const { type, direction } = before;
  if (before.contentType !== after.contentType) {
    yield {
      ...change(
        "breaking",
        type,
        "has a different content type",
        before.contentType,
        after.contentType,
      ),
      direction,
    };
  }
  if (canonicalJson(before.bindings) !== canonicalJson(after.bindings)) {
    yield {
      ...change("unclear", type, "has different broker bindings", before.bindings, after.bindings),
      direction,
    };
  }
  for (const part of ["payload", "headers"] as const) {
    const changes = compareSchemas(
      { root: one.document, schema: before[part] },
      { root: other.document, schema: after[part] },
    );
    for (const { path, effect, what, before: was, after: is } of changes) {
      const judged =
        effect === "unclear" && NEEDS_REVIEW.test(what)
          ? "unclear"
          : CLASS_BY_EFFECT[direction][effect];
      yield {
        class: judged,
        about: type,
        direction,
        path: part === "headers" ? `headers.${path}` : path,
        what,
        before: was,
        after: is,
      };
    }
  }
}

function change(
  found: ChangeClass,
  about: string,
  what: string,
  before: JsonValue | undefined,
  after: JsonValue | undefined,
): DocumentChange {
  return { class: found, about, direction: undefined, path: "", what, before, after };
}
