import { randomBytes } from "node:crypto";
import { newId } from "../../../kernel/ids.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import {
  checkedTarget,
  ERASED_KINDS,
  ERASED_ROWS_MAX,
  ERASURE_PLAN_TTL_MS,
  type ErasedKind,
  type Erasure,
  type ErasureCounts,
  type ErasurePlan,
  type ErasureTarget,
  erasureRefused,
  type KeptInstance,
  LISTED_MAX,
  type UnfinishedWork,
} from "../../../operations/erasure/erasure.ts";
import { LONG_STATEMENT } from "../replay-jobs/long-statement.ts";
import type { Sql, SqlPool } from "../sql.ts";
import {
  ANNOTATIONS,
  IS_AUDIT_ENTRY,
  IS_DELIVERY,
  IS_EVENT,
  IS_INSTANCE,
  IS_LETTER,
  IS_OUTBOX_MESSAGE,
  IS_SCHEDULED,
  OF_INSTANCE,
  RECORDS,
  WORK,
} from "./erased-tables.ts";
import { expireErasures, findErasure } from "./find-erasure.ts";
import { instanceOf, keyOf } from "./find-matches.ts";
import { IS_OPEN_CALL, listWithLeftEffect } from "./find-open-calls.ts";
import {
  type ErasureScope,
  findScope,
  hashesOf,
  listUnsearched,
  subjectsOf,
} from "./find-scope.ts";
import { listMentions, type Mention } from "./list-mentions.ts";
import { mentions, namedList, namedQuery } from "./named-query.ts";
import { countRemainingParents } from "./remaining-parents.ts";

const count = (table: string, where: string) =>
  `(SELECT count(*)::int FROM sagascope.${table} x WHERE ${where})`;

const COUNT_UNFINISHED = `
  SELECT ${count("instance", `${IS_INSTANCE} AND status = 'active'`)} AS "runningInstances",
         ${count("dead_letter", `${IS_LETTER} AND resolved_at IS NULL`)}
           + ${count("outbox_dead_letter", `resolved_at IS NULL AND ${IS_OUTBOX_MESSAGE}`)}
           + ${count("outbox_message", `status = 'dead' AND ${IS_OUTBOX_MESSAGE}`)} AS "openDeadLetters",
         ${count("dead_letter", `${IS_LETTER} AND ${IS_OPEN_CALL}`)} AS "openCallLetters",
         ${count("effect", `${OF_INSTANCE} AND finished_at IS NULL`)} AS "pendingCalls",
         ${count("delivery", IS_DELIVERY)} + ${count("scheduled_event", IS_SCHEDULED)}
           + ${count("outbox_message", `status = 'pending' AND ${IS_OUTBOX_MESSAGE}`)} AS "pendingMessages"`;

const LIST_INSTANCES = `
  SELECT machine_id AS "machineId", subject, status = 'active' AS "isRunning" FROM sagascope.instance x
  WHERE ${IS_INSTANCE} ORDER BY 3 DESC, 2, 1`;

const LIST_RELATED = `
  SELECT DISTINCT subject AS found FROM sagascope.instance
  WHERE subject <> ALL (:subjects || :narrowed) AND correlation_id IN (SELECT correlation_id FROM sagascope.instance x WHERE ${IS_INSTANCE})
  ORDER BY 1 LIMIT ${LISTED_MAX + 1}`;

/** The narrowed subjects that lose a message. */
const LIST_LOSING = `
  SELECT subject AS found FROM sagascope.event x WHERE subject = ANY (:narrowed) AND ${IS_EVENT}
  UNION SELECT subject FROM sagascope.scheduled_event x WHERE subject = ANY (:narrowed) AND ${IS_SCHEDULED}
  UNION SELECT subject FROM sagascope.dead_letter x WHERE subject = ANY (:narrowed) AND ${IS_LETTER}
  UNION SELECT key FROM sagascope.outbox_message x WHERE key = ANY (:narrowed) AND ${IS_OUTBOX_MESSAGE}
  UNION SELECT key FROM sagascope.outbox_dead_letter x WHERE key = ANY (:narrowed) AND ${IS_OUTBOX_MESSAGE}`;

/** The dead letters that remain under a narrowed subject, other than those of the kept instances. */
const LIST_KEPT_LETTERS = `
  SELECT DISTINCT consumer || '/' || subject AS found FROM sagascope.dead_letter x
  WHERE subject = ANY (:narrowed) AND NOT ${IS_LETTER} AND consumer || '/' || subject <> ALL (:kept)
  ORDER BY 1`;

/**
 * Matches the customer's audit entries that cannot be erased. Such entries have no erasable part, because an earlier
 * version wrote them or they are about staff.
 */
const PERMANENT_ENTRIES = `
  NOT EXISTS (SELECT FROM sagascope.audit_value v WHERE v.seq = x.seq)
  AND (substring(target FROM '^instance [^/]*/(.*)$') = ANY (:subjects) OR ${mentions("target, reason, detail")})`;

const isListed = (columns: string): string => mentions(columns, ":listedPatterns");

/** Operators' texts that may be about the customer, and stay. The reason of a job or a command is in its audit entry too. */
const COUNT_KEPT_TEXTS = `
  SELECT ${count("audit_value", `${isListed("target, reason, detail")} AND ${IS_AUDIT_ENTRY} IS NOT TRUE`)}
    + ${count("letter_note", `${isListed("note")} AND NOT ${mentions("note")}`)}
    + ${count("instance_note", `${isListed("note")} AND NOT ${mentions("note")} AND NOT (${OF_INSTANCE})`)}
    + ${count("saved_view", `${isListed("name, query")} AND NOT ${mentions("name, query")}`)} AS n`;

const INSERT = `
  INSERT INTO sagascope.erasure (id, hash, plan, counts, created_by, expires_at)
  VALUES ($1, $2, $3::json, $4::json, $5, clock_timestamp() + interval '${ERASURE_PLAN_TTL_MS} milliseconds')`;

/**
 * Dry-run an erasure: find the data that a target matches, and freeze it under an id and a hash. Nothing else changes.
 *
 * @throws {OperationRefusedError} if the target is malformed or matches too much
 */
export async function planErasure(
  pool: SqlPool,
  request: ErasureTarget & { readonly actor: string },
  keys?: SealKeyRing,
): Promise<Erasure> {
  const target = checkedTarget(request);
  await expireErasures(pool);
  return pool.transaction("plan erasure", async (sql) => {
    await sql.query("allow a long statement", LONG_STATEMENT);
    const scope = await findScope(sql, target, keys);
    const counts = await countErased(sql, scope);
    const rows = Object.values(counts).reduce((sum, each) => sum + each, 0);
    if (rows > ERASED_ROWS_MAX && subjectsOf(scope).length > 1) {
      throw erasureRefused(
        `${rows} rows match, and one erasure takes at most ${ERASED_ROWS_MAX}; erase by subject, in parts`,
      );
    }
    const found = await describe(sql, target, scope);
    const id = newId();
    const salt = randomBytes(16).toString("hex");
    await sql.query("write erasure plan", INSERT, [
      id,
      hashesOf(salt, target, scope).current,
      JSON.stringify({ salt, found, sealedIds: scope.sealed.ownIds }),
      JSON.stringify(counts),
      request.actor,
    ]);
    return (await findErasure(sql, id)) as Erasure;
  });
}

export function noCounts(): Record<ErasedKind, number> {
  return Object.fromEntries(Object.keys(ERASED_KINDS).map((kind) => [kind, 0])) as Record<
    ErasedKind,
    number
  >;
}

/** Count the unfinished work in a scope. */
export async function countUnfinished(sql: Sql, scope: ErasureScope): Promise<UnfinishedWork> {
  const [row] = await namedQuery<UnfinishedWork>(
    sql,
    "count unfinished work",
    COUNT_UNFINISHED,
    scope,
  );
  return row as UnfinishedWork;
}

async function countErased(sql: Sql, scope: ErasureScope): Promise<ErasureCounts> {
  const counts = noCounts();
  for (const { table, kind, where } of [...ANNOTATIONS, ...WORK, ...RECORDS]) {
    if (kind !== undefined) counts[kind] += await countRows(sql, scope, table, where);
  }
  counts.auditEntries = await countRows(
    sql,
    scope,
    "audit_value",
    `salt IS NOT NULL AND ${IS_AUDIT_ENTRY}`,
  );
  return counts;
}

async function countRows(
  sql: Sql,
  scope: ErasureScope,
  table: string,
  where: string,
): Promise<number> {
  const [row] = await namedQuery<{ n: number }>(
    sql,
    "count rows to erase",
    `SELECT ${count(table, where)} AS n`,
    scope,
  );
  return row?.n ?? 0;
}

/** A narrowed subject loses nothing if all of it is kept. */
async function listErasedSubjects(sql: Sql, scope: ErasureScope): Promise<string[]> {
  if (scope.narrowed.length === 0) return subjectsOf(scope);
  const losing = new Set([
    ...scope.keys.map((key) => instanceOf(key).subject),
    ...(await namedList(sql, "list subjects to erase", LIST_LOSING, scope)),
  ]);
  return subjectsOf({ ...scope, narrowed: scope.narrowed.filter((one) => losing.has(one)) });
}

/** Each instance once, under the reason that best helps the operator to decide. */
function listKept(scope: ErasureScope, mentioning: readonly Mention[]): KeptInstance[] {
  const isWeak = ({ reason }: KeptInstance) => reason === "sameNumber" || reason === "otherValue";
  const mentioned = (reason: "mention" | "similarValue") =>
    mentioning.flatMap(({ key, isNear }): KeptInstance[] =>
      key !== null && isNear === (reason === "similarValue")
        ? [{ ...instanceOf(key), reason }]
        : [],
    );
  const all = [
    ...scope.keptInstances.filter((one) => !isWeak(one)),
    ...scope.similar,
    ...mentioned("mention"),
    ...mentioned("similarValue"),
    ...scope.keptInstances.filter(isWeak),
  ];
  const seen = new Set(scope.keys);
  return all.filter((one) => !seen.has(keyOf(one)) && seen.add(keyOf(one)));
}

async function describe(
  sql: Sql,
  target: ErasureTarget,
  scope: ErasureScope,
): Promise<ErasurePlan> {
  const mentioning = await listMentions(sql, scope);
  const related = await namedList(sql, "list related subjects", LIST_RELATED, scope);
  const held = scope.held.filter(
    (subject) => !scope.narrowed.includes(subject) && !scope.subjects.includes(subject),
  );
  const [texts] = await namedQuery<{ n: number }>(sql, "count kept texts", COUNT_KEPT_TEXTS, scope);
  const subjectsIn = (list: readonly Mention[]) => [...new Set(list.map(({ subject }) => subject))];
  const exact = mentioning.filter(({ isNear }) => !isNear);
  const leftEffects = await listWithLeftEffect(sql, [...scope.subjects, ...scope.narrowed]);
  return {
    target,
    subjects: await listErasedSubjects(sql, scope),
    ...(scope.reused.length > 0 && { reused: scope.reused }),
    narrowed: scope.narrowed.filter((subject) => !scope.undisputed.includes(subject)),
    kept: listKept(scope, mentioning),
    keptLetters: await namedList(sql, "list kept dead letters", LIST_KEPT_LETTERS, scope),
    searched: scope.terms,
    searchedAddresses: scope.foundAddresses,
    instances: await namedQuery(sql, "list instances to erase", LIST_INSTANCES, scope),
    unfinished: {
      ...(await countUnfinished(sql, scope)),
      leftEffects: leftEffects.filter((key) => scope.keys.includes(key)).length,
    },
    remaining: {
      mentions: subjectsIn(exact),
      messages: subjectsIn(exact.filter(({ key }) => key === null)),
      similarMessages: subjectsIn(mentioning.filter(({ key, isNear }) => key === null && isNear)),
      ...(Math.max(mentioning.length, related.length) > LISTED_MAX && { isIncomplete: true }),
      related: [...new Set([...related, ...held])],
      auditEntries: await countRows(sql, scope, "audit", PERMANENT_ENTRIES),
      operatorTexts: texts?.n,
      unsearchedMessages: listUnsearched(scope).length,
      runningParents: await countRemainingParents(sql, scope),
    },
  };
}
