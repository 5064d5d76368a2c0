import { type Paired, pairUp } from "../kernel/pair-up.ts";
import type { SchemaEffect } from "../schemas/compare-keywords.ts";
import { compareSchemas } from "../schemas/compare-schemas.ts";
import type { Comparison } from "../schemas/find-difference.ts";
import type { ContractMessage, ContractOperation } from "./contract.ts";
import { type ChangeClass, change, compareFields, type DocumentChange } from "./document-change.ts";
import { ATTRIBUTES, PLAIN_JSON_OF } from "./extensions.ts";
import { describeLocation, type MessageKey } from "./instance-keys.ts";
import { without } from "./with-traits.ts";

/**
 * How a schema change is classified, by direction. For a received message, everything accepted before must still be
 * accepted. For a sent message, consumers must not see values that were impossible before, or lose fields that were
 * always present.
 */
const CLASS_BY_EFFECT: Readonly<
  Record<ContractMessage["direction"], Readonly<Record<SchemaEffect, ChangeClass>>>
> = {
  receives: {
    narrower: "breaking",
    wider: "compatible",
    both: "breaking",
    added: "compatible",
    removed: "compatible",
    same: "compatible",
    unknown: "unclear",
  },
  sends: {
    narrower: "compatible",
    wider: "breaking",
    both: "breaking",
    added: "compatible",
    removed: "unclear",
    same: "compatible",
    unknown: "unclear",
  },
};

const SCHEMAS = ["payload", "headers"] as const;
/** The attributes repeat the bindings of the message's channel. */
const OWN_RULES = [...SCHEMAS, ATTRIBUTES];

/**
 * Find each message's counterpart: by its type, on the same topic or on the one that it moved to. A message that has
 * only a key, which is never sent, is also recognised by its schemas, or as the only one left on its topic.
 */
export function pairMessages(
  comparison: Comparison,
  before: readonly ContractMessage[],
  after: readonly ContractMessage[],
): Paired<ContractMessage> {
  type Rule = (one: ContractMessage, other: ContractMessage) => boolean;
  const isSameType: Rule = (one, other) =>
    one.type === other.type && one.direction === other.direction;
  const isSamePlace: Rule = (one, other) =>
    one.channel.address === other.channel.address && one.direction === other.direction;
  const mayBeRenamed: Rule = (one, other) =>
    !(one.isNamed && other.isNamed) && isSamePlace(one, other);
  const isUnmoved: Rule = (one, other) => isSameType(one, other) && isSamePlace(one, other);
  const { pairs, removed, added } = pairUp(before, after, [
    // The keys of a message's plain forms depend on the order of its intakes and relays.
    (one, other) =>
      one.fields[PLAIN_JSON_OF] !== undefined &&
      isUnmoved(one, other) &&
      JSON.stringify(one.fields[ATTRIBUTES]) === JSON.stringify(other.fields[ATTRIBUTES]),
    (one, other) =>
      isUnmoved(one, other) &&
      one.key === other.key &&
      one.channel.pointer === other.channel.pointer,
    isUnmoved,
    (one, other) => mayBeRenamed(one, other) && haveSameSchemas(comparison, one, other),
    isSameType,
  ]);
  const isAlone = (message: ContractMessage, among: readonly ContractMessage[]) =>
    !among.some((other) => other !== message && isSamePlace(message, other));
  const last = pairUp(removed, added, [
    (one, other) => mayBeRenamed(one, other) && isAlone(one, removed) && isAlone(other, added),
  ]);
  return { ...last, pairs: [...pairs, ...last.pairs] };
}

function haveSameSchemas(comparison: Comparison, one: ContractMessage, other: ContractMessage) {
  return SCHEMAS.every((part) => !comparison.findDifference(one.fields[part], other.fields[part]));
}

/** The changes of all messages, and of the operations that carry them. */
export function* compareMessages(
  comparison: Comparison,
  { pairs, removed, added }: Paired<ContractMessage>,
): Generator<DocumentChange> {
  const verbs = { sends: "sent", receives: "received" };
  for (const { type, direction, channel } of removed) {
    const what = `is no longer ${verbs[direction]}`;
    yield { ...change("breaking", type, what, channel.address), direction };
  }
  for (const [before, after] of pairs) {
    for (const found of compareMessage(comparison, before, after))
      yield { ...found, direction: after.direction };
    yield* compareOperations(comparison, before, after);
  }
  for (const { type, direction, channel } of added) {
    const what = `is now ${verbs[direction]}`;
    yield { ...change("compatible", type, what, undefined, channel.address), direction };
  }
}

function* compareMessage(
  comparison: Comparison,
  before: ContractMessage,
  after: ContractMessage,
): Generator<DocumentChange> {
  const { type, direction } = after;
  if (before.type !== type) {
    yield haveSameSchemas(comparison, before, after)
      ? change("compatible", type, "was renamed", before.type, type)
      : change("unclear", type, "was renamed and changed, or replaced", before.type, type);
  }
  const [from, to] = [before.channel.address, after.channel.address];
  // Gaining a topic is compatible, because no message could arrive before.
  if (from === null && to !== null) yield change("compatible", type, "now has a topic", from, to);
  else if (from !== to) yield change("breaking", type, "moved to another topic", from, to);
  const fields = [without(before.fields, OWN_RULES), without(after.fields, OWN_RULES)] as const;
  yield* compareFields(comparison, type, fields, {
    contentType: ["breaking", "has a different content type"],
  });
  yield* compareKeys(before, after);
  for (const part of SCHEMAS) {
    const changes = compareSchemas(comparison, before.fields[part], after.fields[part]);
    for (const { path, effect, what, before: was, after: is } of changes) {
      const at = part === "payload" ? path : [part, path].filter(Boolean).join(".");
      yield { ...change(CLASS_BY_EFFECT[direction][effect], type, what, was, is), path: at };
    }
  }
}

function* compareKeys(before: ContractMessage, after: ContractMessage): Generator<DocumentChange> {
  const wordsOf = (location: string, prefix?: string) =>
    describeLocation(location, prefix).replace(/^'([^']*)'$/, "$1");
  const fieldsOf = ({ location, prefix, fallback, fallbackPrefix }: MessageKey) =>
    [wordsOf(location, prefix), fallback && wordsOf(fallback, fallbackPrefix)]
      .filter(Boolean)
      .join(", or else ");
  for (const is of after.keys) {
    const { machine } = is;
    const was = before.keys.find((one) => one.machine === machine && one.topic === is.topic);
    if (was === undefined) continue;
    const what = `selects the instance of ${machine} by another field`;
    if (fieldsOf(was) !== fieldsOf(is))
      yield change("breaking", after.type, what, fieldsOf(was), fieldsOf(is));
    if (was.starts && !is.starts)
      yield change("unclear", after.type, `no longer starts ${machine}`);
    if (is.starts && !was.starts)
      yield change("compatible", after.type, `may now start ${machine}`);
  }
}

function* compareOperations(
  comparison: Comparison,
  before: ContractMessage,
  after: ContractMessage,
): Generator<DocumentChange> {
  const { type, direction } = after;
  const isReply = ({ replyTo }: ContractOperation) => replyTo !== undefined;
  const nameOf = (one: ContractOperation) =>
    `${isReply(one) ? "the reply of " : ""}operation ${one.key}`;
  const { pairs, removed, added } = pairUp(before.operations, after.operations, [
    (one, other) => one.key === other.key && isReply(one) === isReply(other),
    (one, other) => one.replyTo === other.replyTo,
  ]);
  const hasMoved = before.channel.address !== after.channel.address;
  for (const [one, other] of pairs) {
    if (one.key !== other.key && !isReply(one) && !hasMoved) {
      const what = "belongs to another operation";
      yield { ...change("compatible", type, what, one.key, other.key), direction };
    }
    yield* compareFields(comparison, nameOf(other), [one.fields, other.fields]);
  }
  for (const one of removed)
    yield { ...change("unclear", type, `no longer belongs to ${nameOf(one)}`), direction };
  for (const one of added)
    yield { ...change("compatible", type, `now also belongs to ${nameOf(one)}`), direction };
}
