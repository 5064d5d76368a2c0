import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";

const ROOT = path.resolve(import.meta.dirname, "../../../../../..");
const FOLDERS = ["packages/core/src/stores/postgres", "apps/web/src/server", "apps/worker/src"];

/** How often each file names `snapshot` or `call` outside `sagascope.whole`, and what restores it or why nothing must. */
const STORED_READS: Record<string, readonly [count: number, why: string]> = {
  "client/postgres-answer-store.ts": [1, "only detects a saga, and reads no result"],
  "client/postgres-client-store.ts": [1, "parseWhole"],
  "client/read-progress.ts": [1, "searches the text for a field of the engine"],
  "dead-letters/describe-letters.ts": [1, "a dead letter has its own, whole snapshot"],
  "dead-letters/list-letters.ts": [1, "a dead letter has its own, whole snapshot"],
  "effects/call-indexes.ts": [1, "searches the text for a field of the engine"],
  "effects/lease-effects.ts": [1, "measures a call that has no references"],
  "history/restore-snapshots.ts": [2, "parseWhole"],
  "history/write-large-steps.ts": [4, "writes the stored form"],
  "instances/family-sql.ts": [1, "searches the text for a field of the engine"],
  "instances/find-instance.ts": [1, "parseWhole"],
  "instances/list-history.ts": [1, "restoreSnapshots"],
  "lanes/delivery-row.ts": [2, "leaves out a snapshot with references"],
  "lanes/load-work.ts": [2, "noteLoaded"],
  "operations/find-members.ts": [1, "noteLoaded"],
  "operations/find-revision.ts": [1, "restoreSnapshots"],
  "outcomes/outcome-sql.ts": [1, "reads a saga's error, and no result"],
  "preview/read-steps.ts": [2, "restoreSnapshots"],
  "projects/sample-instances.ts": [2, "parseWhole; a first step has no result"],
  "reads/instances/compare-contexts.ts": [1, "restoreSnapshots"],
  "reads/instances/get-step.ts": [1, "restoreSnapshots"],
  "reads/instances/list-calls.ts": [2, "withWholeCalls"],
  "reads/instances/list-history.ts": [1, "restoreSnapshots"],
  "reads/sagas/get-saga-step.ts": [1, "withWholeCalls"],
  "reads/search/find-by-key.ts": [1, "searches the text for a field of the engine"],
  "retries/retry-sql.ts": [5, "searches the text; retriesOfInstance restores the call"],
  "subjects/read-children.ts": [3, "its `call` is a status"],
  "subjects/subject-statement.ts": [1, "searches the text for a field of the engine"],
};

/** The mentions of the two columns in SQL texts, and the Prisma reads that return one of them. */
function countStoredReads(source: string): number {
  const code = source.replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, "");
  const sql = (code.match(/`[^`]*`|"[^"\n]*"/g) ?? [])
    .filter((text) => /\b(SELECT|RETURNING|CASE|AS)\b/.test(text))
    .join()
    .replace(/\$\{[^}]*\}|sagascope\.whole\([^)]*\)|'(snapshot|call)'|\bAS (snapshot|call)\b/g, "");
  const reads = [
    ...code.matchAll(
      /^( *).*\.(?:instance|history|effect)\.find\w+\((.*\),?;?$|[\s\S]*?^\1 {0,2}\}\))/gm,
    ),
  ];
  const unrestricted = reads.filter(
    ([text]) =>
      !/omit: \{ call: true/.test(text) &&
      (/(snapshot|call): true/.test(text) || !/^[^{]*\{((?!include:)[\s\S])*select:/.test(text)),
  );
  return (sql.match(/\b(snapshot|call)\b/g) ?? []).length + unrestricted.length;
}

it.each([
  ["`SELECT i.snapshot FROM sagascope.instance i`", 1],
  ['"SELECT sagascope.whole(call) AS call FROM sagascope.effect"', 0],
  ["prisma.effect.findMany({ where });", 1],
  ["prisma.instance.findUnique({\n  select: { snapshot: true },\n});", 1],
  ["prisma.instance.findUnique({\n  select: { phase: true },\n});", 0],
])("counts the stored reads in %j", (source, count) => {
  expect(countStoredReads(source)).toBe(count);
});

it("every read of a snapshot or a call restores its results, or is listed with a reason", () => {
  const counts = FOLDERS.flatMap((folder) =>
    readdirSync(path.join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .map((file) => file.replaceAll(path.sep, "/"))
      .filter((file) => /(?<!\.test)\.ts$/.test(file) && !/^commit\/|testing\//.test(file))
      .map((file) => [file, countStoredReads(readFileSync(path.join(ROOT, folder, file), "utf8"))]),
  );
  expect(Object.fromEntries(counts.filter(([, count]) => count))).toEqual(
    Object.fromEntries(Object.entries(STORED_READS).map(([file, [count]]) => [file, count])),
  );
});
