import { type DatabaseIdentity, identifyDatabase } from "@sagascope/core/internal";
import { readShare, type Share, shareText } from "@sagascope/core/internal/share";
import { fromPg, openPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { fetchWithUrlCredentials } from "./check-reachable.ts";
import { type Finding, ok, problem, warning } from "./finding.ts";

const WHAT = "shares";
const LOOPBACK = ["localhost", "127.0.0.1", "[::1]"];

const identity = z.object({ share: z.string().nullable(), databaseId: z.string() });
const response = z.object({ result: z.object({ data: z.object({ json: identity }) }) });

/** The values of `SAGASCOPE_SIBLINGS` and `SAGASCOPE_SIBLING_TOKENS`. */
export interface SiblingSettings {
  readonly urls: string | undefined;
  readonly tokens: string | undefined;
}

/** A console's name, and what it reported; `database` is undefined if it did not answer. */
interface Holder {
  readonly name: string;
  readonly database: DatabaseIdentity | undefined;
}

/**
 * Check a database's share against the setting, and that the sibling consoles hold each other share exactly once. Finds
 * nothing without shares, or if the database cannot be read, which a separate check reports.
 */
export async function checkShares(
  databaseUrl: string,
  configured: Share | undefined,
  { urls, tokens }: SiblingSettings,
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
  const tokenOf = pairsOf(tokens);
  const siblings = await Promise.all(
    [...pairsOf(urls)].map(async ([name, url]) => ({
      name: `console '${name}'`,
      database: await askConsole(url, tokenOf.get(name) ?? ""),
    })),
  );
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
  const silent = holders.filter(({ database }) => database === undefined).map(({ name }) => name);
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
  if (silent.length > 0) {
    const fix =
      "check that it runs this release, its https:// URL, and its token in SAGASCOPE_SIBLING_TOKENS";
    findings.push(warning(WHAT, `${silent.join(", ")} did not report a share`, fix));
  }
  return findings.length > 0 ? findings : [ok(WHAT, `${held}, and each share has one database`)];
}

function pairsOf(text = ""): ReadonlyMap<string, string> {
  const pairs = text.split(/[,\n]/).map((pair) => /^([^=]+)=(.+)$/.exec(pair.trim()));
  return new Map(
    pairs.filter((pair) => pair !== null).map(([, name = "", value = ""]) => [name, value]),
  );
}

/** Like a console, this sends the token only over HTTPS or to this machine, and follows no redirect. */
async function askConsole(address: string, token: string): Promise<DatabaseIdentity | undefined> {
  try {
    const url = new URL("/api/trpc/shares.own", new URL(address).origin);
    if (url.protocol !== "https:" && !LOOPBACK.includes(url.hostname)) return undefined;
    const headers = { authorization: `Bearer ${token}` };
    const answer = await fetchWithUrlCredentials(url, { headers, redirect: "manual" });
    return response.parse(await answer.json()).result.data.json;
  } catch {
    return undefined;
  }
}
