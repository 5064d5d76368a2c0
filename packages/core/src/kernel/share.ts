/*
 * Several databases can divide a project's subjects into shares. A subject's share follows from the subject alone, so
 * producers, Kafka and clients agree on it without a directory.
 */
import { InvalidConfigError, SagascopeError } from "./errors.ts";

export const SHARES_MAX = 16;

/** The request header in which a client names the share that a console's database must hold. */
export const SHARE_HEADER = "sagascope-share";

/** The part of all subjects that one database owns. */
export interface Share {
  /** From 1 to `count`. */
  readonly index: number;
  readonly count: number;
}

/** Read text such as `1/4`; undefined if it is not a share. */
export function readShare(text: unknown): Share | undefined {
  const match = typeof text === "string" ? /^(\d+)\/(\d+)$/.exec(text) : null;
  const [, index = 0, count = 0] = match?.map(Number) ?? [];
  return index >= 1 && index <= count && count <= SHARES_MAX ? { index, count } : undefined;
}

/** Why {@link readShare} does not accept a setting's value. */
export function shareProblem(value: unknown): string {
  return `must be the database's number and the number of databases (at most ${SHARES_MAX}), such as 1/4, got '${String(value)}'`;
}

export function shareText({ index, count }: Share): string {
  return `${index}/${count}`;
}

/**
 * The share that owns a subject, from 1 to `count`. It uses the hash of Kafka's Java producer, so it never changes.
 *
 * @param count - the number of databases
 */
export function shareOf(subject: string, count: number): number {
  if (!Number.isInteger(count) || count < 1)
    throw new InvalidConfigError("count", `must be an integer of at least 1, got ${count}`);
  return ((murmur2(new TextEncoder().encode(subject)) & 0x7fffffff) % count) + 1;
}

/** Whether a database has a subject's instances. One without a share has all of them. */
export function ownsSubject(share: Share | undefined, subject: string): boolean {
  return share === undefined || shareOf(subject, share.count) === share.index;
}

/** Whether a database does the work that must happen once overall: schedules and dead-letter imports. */
export function isFirstShare(share: Share | undefined): boolean {
  return share === undefined || share.index === 1;
}

/**
 * The subject of an instance that the engine names itself: a child saga, or a schedule's run. It is `name`, with the
 * first suffix `~1`, `~2`, … that makes it this database's own if it is not. Whatever is keyed by the subject then
 * reaches this database. Children are found again through this function, so it never changes.
 */
export function ownSubject(share: Share | undefined, name: string): string {
  let subject = name;
  for (let suffix = 1; !ownsSubject(share, subject); suffix++) subject = `${name}~${suffix}`;
  return subject;
}

/** The idempotency key of the call that runs the child saga with this subject: the inverse of {@link ownSubject}. */
export function keyOfChild(subject: string): string {
  return subject.replace(/~\d+$/, ""); // no key ends like this
}

/** A subject belongs to another database. */
export class ForeignSubjectError extends SagascopeError {
  readonly code = "FOREIGN_SUBJECT";
  readonly fault = "caller";
  /** The share that owns the subject, such as `2/4`. */
  readonly owner: string;
  /** The share of the database that refused it. */
  readonly share: string;

  constructor(subject: string, share: Share) {
    const owner = shareText({ index: shareOf(subject, share.count), count: share.count });
    super(
      `the subject belongs to share ${owner}, but this database holds share ${shareText(share)}`,
    );
    this.owner = owner;
    this.share = shareText(share);
  }
}

/** @throws {ForeignSubjectError} if another share owns the subject */
export function requireOwnSubject(share: Share | undefined, subject: string): void {
  if (share !== undefined && !ownsSubject(share, subject))
    throw new ForeignSubjectError(subject, share);
}

const SEED = 0x9747b28c;
const MULTIPLIER = 0x5bd1e995;

/** MurmurHash2 with Kafka's seed. */
function murmur2(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const tailAt = bytes.length - (bytes.length % 4);
  let hash = SEED ^ bytes.length;
  for (let at = 0; at < tailAt; at += 4) {
    const word = Math.imul(view.getInt32(at, true), MULTIPLIER);
    hash = Math.imul(hash, MULTIPLIER) ^ Math.imul(word ^ (word >>> 24), MULTIPLIER);
  }
  for (let at = tailAt; at < bytes.length; at++) hash ^= view.getUint8(at) << (8 * (at - tailAt));
  if (tailAt < bytes.length) hash = Math.imul(hash, MULTIPLIER);
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return hash ^ (hash >>> 15);
}
