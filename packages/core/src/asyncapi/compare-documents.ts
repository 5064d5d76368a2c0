import type { JsonObject } from "../kernel/json.ts";
import { type Comparison, createComparison } from "../schemas/find-difference.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import { withoutBrokerChannels } from "./broker-channels.ts";
import { brokerTopicsOf } from "./broker-topics.ts";
import { compareMessages, pairMessages } from "./compare-messages.ts";
import { type Contract, type ContractChannel, contractOf } from "./contract.ts";
import { type ChangeClass, change, compareFields, type DocumentChange } from "./document-change.ts";
import { formatOf, haveDifferentFormats } from "./document-format.ts";
import { pathOf } from "./document-path.ts";
import { InvalidDocumentError } from "./errors.ts";
import { withoutProducerSchemas } from "./with-other-projects.ts";
import { without, withTraits } from "./with-traits.ts";

export type { ChangeClass, DocumentChange };

const ORDER: readonly ChangeClass[] = ["breaking", "unclear", "compatible"];

/** Two documents, and their contracts. */
interface Sides extends Comparison {
  readonly one: Contract;
  readonly other: Contract;
}

/**
 * Every difference between two AsyncAPI 3 documents of one machine, system or service, breaking ones first. Whatever
 * differs after following references and cannot be classified is unclear, as is a reference that cannot be followed.
 * Pure and deterministic. `@asyncapi/diff` is not used because it compares text and ignores message direction, so it
 * leaves most schema changes unclassified.
 *
 * @throws {InvalidDocumentError} if Sagascope generated them in different formats
 */
export function compareDocuments(before: JsonObject, after: JsonObject): DocumentChange[] {
  if (haveDifferentFormats(before, after))
    throw new InvalidDocumentError(
      "",
      `has format ${formatOf(before)} and cannot be compared with one of format ${formatOf(after)}: generate both with the same release of Sagascope`,
    );
  const documents = [withoutDerivedParts(before), withoutDerivedParts(after)] as const;
  const [one, other] = [contractOf(documents[0]), contractOf(documents[1])];
  const sides = { ...createComparison(...documents), one, other };
  const messages = pairMessages(sides, one.messages, other.messages);
  const channels = messages.pairs
    .map(([was, is]) => [was.channel, is.channel] as const)
    .filter(([was, is]) => was.address === is.address || was.pointer === is.pointer);
  const changes = [
    ...compareHeads(sides),
    ...compareServers(sides),
    ...compareMessages(sides, messages),
    ...channels.flatMap(([was, is]) => [...compareChannel(sides, was, is)]),
    ...compareUnused(sides),
    ...[...other.unresolved]
      .filter((ref) => one.unresolved.has(ref))
      .map((ref) => change("unclear", "", `refers to ${ref}, which could not be compared`)),
  ];
  // A channel or operation is reached once for each of its messages.
  const distinct = new Map(
    changes.map((each) => [
      JSON.stringify([each.class, each.about, each.direction, each.path, each.what]),
      each,
    ]),
  );
  return [...distinct.values()].sort((a, b) => ORDER.indexOf(a.class) - ORDER.indexOf(b.class));
}

/** Broker channels repeat `x-endpoints`, and a producer's schema is compared in its own document. */
function withoutDerivedParts(document: JsonObject): JsonObject {
  return formatOf(document) >= 3
    ? withoutProducerSchemas(withoutBrokerChannels(document))
    : document;
}

/** The number of changes in each class. */
export function countChanges(
  changes: readonly DocumentChange[],
): Readonly<Record<ChangeClass, number>> {
  const count = (wanted: ChangeClass) => changes.filter((each) => each.class === wanted).length;
  return {
    breaking: count("breaking"),
    unclear: count("unclear"),
    compatible: count("compatible"),
  };
}

function* compareHeads(sides: Sides): Generator<DocumentChange> {
  const { one, other } = sides;
  yield* compareFields(sides, "", [one.info, other.info], {
    version: ["compatible", "changed its version"],
  });
  yield* compareFields(sides, "", [one.fields, other.fields], {
    asyncapi: ["compatible", "changed its AsyncAPI version"],
    // Each message that it applies to reports the change itself.
    defaultContentType: ["compatible", "changed its default content type"],
  });
}

function* compareServers(sides: Sides): Generator<DocumentChange> {
  const { one, other } = sides;
  for (const [name, server] of one.servers) {
    const now = other.servers.get(name);
    if (now === undefined) yield change("breaking", `server ${name}`, "was removed", server.host);
    else {
      yield* compareFields(sides, `server ${name}`, [server, now], {
        protocol: ["breaking", "uses a different protocol"],
        host: ["breaking", "has a different host"],
      });
    }
  }
  for (const [name, { host }] of other.servers) {
    if (!one.servers.has(name))
      yield change("compatible", `server ${name}`, "was added", undefined, host);
  }
}

function* compareChannel(
  sides: Sides,
  before: ContractChannel,
  after: ContractChannel,
): Generator<DocumentChange> {
  const about = after.address === null ? dotted(after.pointer) : `topic ${after.address}`;
  const [from, to] = [endpointNamesOf(before), endpointNamesOf(after)];
  const hasMoved = from !== "" && to !== "" && from !== to;
  // Unclear, because the documents may be those of two environments.
  if (hasMoved) yield change("unclear", about, "has other addresses on its brokers", from, to);
  const fieldsOf = ({ fields }: ContractChannel) => without(fields, hasMoved ? ["bindings"] : []);
  yield* compareFields(sides, about, [fieldsOf(before), fieldsOf(after)]);
  for (const name of [...sides.one.servers.keys()].filter((key) => sides.other.servers.has(key))) {
    const [was, is] = [before.servers.includes(name), after.servers.includes(name)];
    if (was && !is) yield change("unclear", about, `is no longer on server ${name}`);
    if (is && !was) yield change("compatible", about, `is now on server ${name}`);
  }
}

function endpointNamesOf({ address, fields }: ContractChannel): string {
  const endpoints = brokerTopicsOf({ channels: { one: { ...fields, address } } });
  return endpoints.map(({ names }) => names.join(" ")).join(", ");
}

/** Parts that no operation uses have no direction, so their changes cannot be classified. */
function* compareUnused(sides: Sides): Generator<DocumentChange> {
  const { one, other } = sides;
  const has = ({ channels, parts }: Contract, at: string) => channels.has(at) || parts.has(at);
  for (const pointer of new Set([...one.unused, ...other.unused])) {
    const about = dotted(pointer);
    const [was, is] = [one.channels.get(pointer), other.channels.get(pointer)];
    if (!has(one, pointer)) yield change("compatible", about, "was added");
    else if (!has(other, pointer)) yield change("unclear", about, "was removed");
    else if (was && is) {
      if (was.address !== is.address)
        yield change("unclear", about, "has a different address", was.address, is.address);
      yield* compareChannel(sides, was, is);
    } else {
      yield* compareFields(sides, about, [
        withTraits(partOf(sides.before), one.parts.get(pointer)),
        withTraits(partOf(sides.after), other.parts.get(pointer)),
      ]);
    }
  }
}

function dotted(pointer: string): string {
  return pathOf(pointer).join(".");
}
