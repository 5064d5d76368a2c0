import type { PrismaClient } from "@sagascope/database";
import { getSessionCookie } from "better-auth/cookies";
import { decodeSegment } from "@/lib/paths.ts";
import type { Actor } from "../access/actor.ts";

/** A cache of actors by session cookie. */
export interface KnownActors {
  /** The request's user. Calls `find` on a cache miss. */
  of(headers: Headers, find: () => Promise<Actor | undefined>): Promise<Actor | undefined>;
}

const FRESH_MS = 1_000; // the longest that an ended session or changed role can stay cached
const LIFETIME_MS = 900_000; // an entry's lifetime; `find` then runs again, which also extends the session
const UNUSED_MS = 60_000; // entries unused for this long are dropped; an open page sends requests more often than this
const CACHE_SIZE_MAX = 2_000;

/** A fingerprint of a session's account and role, for detecting changes. */
interface SessionFingerprint {
  readonly sessionId: string;
  readonly mark: string;
}

interface CacheEntry {
  readonly actor: Actor;
  readonly token: string;
  /** The fingerprint at the time the actor was cached. */
  readonly mark: string;
  readonly foundAtMs: number;
  usedAtMs: number;
}

/**
 * Cache actors by session cookie. One query per second revalidates all entries, so many open pages cost the same as
 * one.
 */
export function createKnownActors(
  prisma: Pick<PrismaClient, "$queryRaw">,
  nowMs: () => number = () => performance.now(),
): KnownActors {
  const cache = new Map<string, CacheEntry>();
  let checkedAtMs = Number.NEGATIVE_INFINITY;
  let checking: Promise<void> | undefined;

  /** The current fingerprints of unexpired sessions, keyed by session token. */
  async function readFingerprints(
    tokens: readonly string[],
  ): Promise<ReadonlyMap<string, SessionFingerprint>> {
    const rows = await prisma.$queryRaw<(SessionFingerprint & { token: string })[]>`
      SELECT s.token, s.id AS "sessionId", json_build_array(
        u.name, u.email, u.role, u.banned, u.two_factor_enabled, u.updated_at, r.permissions, r.machines)::text AS mark
      FROM sagascope.session s
      JOIN sagascope."user" u ON u.id = s.user_id
      LEFT JOIN sagascope.role r ON r.name = u.role
      WHERE s.token = ANY (${[...tokens]}::text[]) AND s.expires_at > clock_timestamp()`;
    return new Map(rows.map(({ token, ...mark }) => [token, mark]));
  }

  async function check(): Promise<void> {
    const now = nowMs();
    for (const [cookie, { usedAtMs, foundAtMs }] of cache) {
      if (now - usedAtMs > UNUSED_MS || now - foundAtMs > LIFETIME_MS) cache.delete(cookie);
    }
    const asked = [...cache];
    const marks =
      asked.length === 0
        ? new Map<string, SessionFingerprint>()
        : await readFingerprints(asked.map(([, { token }]) => token));
    for (const [cookie, entry] of asked) {
      if (marks.get(entry.token)?.mark !== entry.mark && cache.get(cookie) === entry)
        cache.delete(cookie);
    }
    checkedAtMs = now;
  }

  async function ensureFresh(): Promise<void> {
    if (nowMs() - checkedAtMs < FRESH_MS) return;
    checking ??= check().finally(() => {
      checking = undefined;
    });
    await checking;
  }

  return {
    async of(headers, find) {
      const cookie = getSessionCookie(headers);
      if (cookie === null || isAmbiguous(headers)) return find();
      await ensureFresh();
      const entry = cache.get(cookie);
      if (entry) {
        entry.usedAtMs = nowMs();
        return entry.actor;
      }
      const token = tokenOf(cookie);
      const found = (await readFingerprints([token])).get(token); // read before `find`, so a concurrent change invalidates the entry
      const actor = await find();
      if (actor === undefined || found === undefined) return actor;
      if (actor.sessionId !== found.sessionId) return actor; // do not cache: `find` authenticated with a different cookie
      const { mark } = found;
      if (cache.size >= CACHE_SIZE_MAX) cache.clear();
      const foundAtMs = nowMs();
      cache.set(cookie, { actor, token, mark, foundAtMs, usedAtMs: foundAtMs });
      return actor;
    },
  };
}

const SESSION_COOKIES = /(?:^|;)\s*(?:__Secure-)?better-auth[.-]session_token\s*=/g;

/**
 * Whether a request has several session cookies. A sibling domain can set one next to ours, and cookie parsers disagree
 * on which one wins. Caching could then store a user under an attacker's cookie.
 */
function isAmbiguous(headers: Headers): boolean {
  return (headers.get("cookie") ?? "").match(SESSION_COOKIES)?.length !== 1;
}

/**
 * Extract the token from a session cookie, which has the form `<token>.<signature>`. The signature is not checked here;
 * `find` verifies it.
 */
function tokenOf(cookie: string): string {
  const text = decodeSegment(cookie);
  return text.slice(0, text.lastIndexOf("."));
}
