import { type DatabaseIdentity, identifyDatabase } from "@sagascope/core/internal";
import { readShare, type Share, shareText } from "@sagascope/core/internal/share";
import {
  callSibling,
  type Sibling,
  type SiblingSettings,
  siblingsOf,
  siblingTokensProblem,
  siblingUrlsProblem,
} from "@sagascope/core/internal/siblings";
import { fromPg, openPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { type Finding, ok, problem, warning } from "./finding.ts";

const WHAT = "shares";

const identity = z.object({ share: z.string().nullable(), databaseId: z.string() });

/** A console's name, and either the database that it reported or why it reported none. */
interface Holder {
  readonly name: string;
  readonly database?: DatabaseIdentity;
  readonly failed?: string;
}

/**
 * Check a database's share against the setting, and that the sibling consoles hold each other share exactly once. Finds
 * nothing without shares, or if the database cannot be read, which a separate check reports.
 */
export async function checkShares(
  databaseUrl: string,
  configured: Share | undefined,
  settings: SiblingSettings,
): Promise<readonly Finding[]> {
  const pool = openPool(databaseUrl, { max: 1, name: "sagascope-cli" });
  const own = await identifyDatabase(fromPg(pool)).catch(() => undefined);
  await pool.end();
  if (own === undefined) return [];
  const share = readShare(own.share);
  if (share === undefined) {
    if (configured === undefined) return [];
    const found = `SAGASCOPE_SHARE is ${shareText(configured)}, but this database has no share yet`;
    return [warning(WHAT, found, "start a worker with that setting, which stores it")];
  }
  if (configured !== undefined && shareText(configured) !== own.share) {
    const found = `SAGASCOPE_SHARE is ${shareText(configured)}, but this database holds share ${own.share}`;
    return [problem(WHAT, found, "correct SAGASCOPE_SHARE or DATABASE_URL")];
  }
  const invalid = checkSettings(settings);
  if (invalid.length > 0) return invalid;
  const siblings = await Promise.all(consolesOf(settings).map(askConsole));
  return judgeShares(share, [{ name: "this database", database: own }, ...siblings]);
}

/** Consoles without a share, or with another number of shares, belong to other deployments. */
function judgeShares(own: Share, holders: readonly Holder[]): readonly Finding[] {
  const { count } = own;
  const all = Array.from({ length: count }, (_, at) => {
    const share = shareText({ index: at + 1, count });
    const held = holders.filter(({ database }) => database?.share === share);
    // Several consoles may serve one database.
    const ids = held.map(({ database }) => database?.databaseId);
    return {
      share,
      names: held.filter((_one, n) => ids.indexOf(ids[n]) === n).map(({ name }) => name),
    };
  });
  const doubled = all
    .filter(({ names }) => names.length > 1)
    .map(({ share, names }) =>
      problem(
        WHAT,
        `share ${share} is held by ${names.length} databases: ${names.join(", ")}`,
        "stop the workers of the copy that is out of date, or both will run the same sagas",
      ),
    );
  const missing = all.filter(({ names }) => names.length === 0).map(({ share }) => share);
  const held = `this database holds share ${shareText(own)}`;
  if (missing.length > 0 && holders.length === 1) {
    const fix = "set SAGASCOPE_SIBLINGS and SAGASCOPE_SIBLING_TOKENS, as for the console";
    return [warning(WHAT, `${held}; the other shares were not checked`, fix)];
  }
  const findings = [...doubled];
  if (missing.length > 0) {
    const fix =
      "start the workers and the console of each share, and list it in SAGASCOPE_SIBLINGS";
    findings.push(problem(WHAT, `no console that answered holds share ${missing.join(", ")}`, fix));
  }
  for (const { name, failed } of holders) {
    if (failed === undefined) continue;
    const fix =
      "check that it runs this release, its https:// URL, and its token in SAGASCOPE_SIBLING_TOKENS";
    findings.push(warning(WHAT, `${name} did not report a share: ${failed}`, fix));
  }
  return findings.length > 0 ? findings : [ok(WHAT, `${held}, and each share has one database`)];
}

function checkSettings(settings: SiblingSettings): readonly Finding[] {
  const reasons = {
    SAGASCOPE_SIBLINGS: siblingUrlsProblem(settings.SAGASCOPE_SIBLINGS),
    SAGASCOPE_SIBLING_TOKENS: siblingTokensProblem(settings.SAGASCOPE_SIBLING_TOKENS),
  };
  const fix = "correct it; a console does not start with this value";
  return Object.entries(reasons).flatMap(([name, reason]) =>
    reason ? [warning(WHAT, `the other shares were not checked: ${name} ${reason}`, fix)] : [],
  );
}

/** The deployment's own console needs no token. With one it is asked too, because it may serve another database. */
function consolesOf(settings: SiblingSettings): readonly Sibling[] {
  const others = new Set(siblingsOf(settings).map(({ name }) => name));
  const all = siblingsOf({ ...settings, SAGASCOPE_PUBLIC_URL: undefined });
  return all.filter(({ name, token }) => others.has(name) || token !== "");
}

async function askConsole(sibling: Sibling): Promise<Holder> {
  const name = `console '${sibling.name}'`;
  const found = await callSibling(sibling, { path: "shares.own", answer: identity });
  return "failed" in found ? { name, failed: found.failed } : { name, database: found };
}
