import pg from "pg";
import { findLatestUrl } from "./url-files.ts";

/** The last usable content of each followed file, by the URL that the process started with. */
const usableUrls = new Map<string, string>();

/**
 * The URL for a new connection: the latest one in the file that `url` was read from, or else `url`. One that names another
 * server or database is not used, because the process would then work on two databases at once.
 */
export function currentUrlOf(url: string): { readonly url: string; readonly advice?: string } {
  const usable = usableUrls.get(url) ?? url;
  const latest = findLatestUrl(url);
  if (latest === undefined || latest === usable) return { url: usable };
  if (findAddress(latest) !== findAddress(url)) {
    const advice = "the URL's file no longer names this server and database; restart to use it";
    return { url: usable, advice };
  }
  usableUrls.set(url, latest);
  return { url: latest };
}

function findAddress(connectionString: string): string | undefined {
  try {
    const { host, port, database } = new pg.Client({ connectionString });
    return JSON.stringify([host, port, database]);
  } catch {
    return undefined;
  }
}
