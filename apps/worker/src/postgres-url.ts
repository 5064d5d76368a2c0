import querystring from "node:querystring";
import { InvalidConfigError } from "@sagascope/core/errors";

/**
 * The accepted URL schemes. `pg` itself ignores the scheme, but any other scheme means that the URL is for another
 * database or driver.
 */
const SCHEME = /^(postgres(ql)?|pg|socket):/i;
/** Detects a SQLite file path, which must be rejected because `pg` reads any absolute path as a socket's folder. */
const SQLITE_FILE = /\.(db|sqlite3?)$/i;
const DEFAULT_PORT = "5432";

/** Whether `pg` can connect with this text: a URL, with or without a host, or `/socket/folder database`. True for an unset variable. */
export function isPostgresUrl(text: string | undefined): boolean {
  if (text === undefined) return true;
  return text.startsWith("/")
    ? !SQLITE_FILE.test(text)
    : SCHEME.test(text) && parse(text) !== undefined;
}

/** The server and database that a connection URL names, for messages. Never includes the password. */
export function describeDatabase(text: string): string {
  if (text.startsWith("/")) return text;
  const url = parse(text);
  // An unescaped `/`, `?` or `#` in a password moves parts of it into the port and the path. Such a URL is not shown,
  // because that would leak the password.
  const isMisparsed =
    url !== undefined &&
    (`${url.pathname}${url.hash}`.includes("@") ||
      (url.pathname === "" && url.search.includes("@")));
  if (url === undefined || isMisparsed) return "DATABASE_URL";
  const { searchParams, pathname } = url;
  if (url.protocol === "socket:") return `${pathname} ${searchParams.get("db") ?? ""}`.trim();
  const host = searchParams.get("host") || querystring.unescape(url.hostname) || "localhost";
  return `${host}:${searchParams.get("port") || url.port || DEFAULT_PORT}${pathname}`;
}

/**
 * Parse the URL, inserting a placeholder host if needed, because the URL parser refuses credentials without a host, as
 * in Cloud SQL's `user:password@/database?host=/cloudsql/…`.
 */
function parse(text: string): URL | undefined {
  const parsable = [text, text.replace("@/", "@localhost/")].find((each) => URL.canParse(each));
  return parsable === undefined ? undefined : new URL(parsable);
}

/** @throws {InvalidConfigError} naming the option, unless it is a PostgreSQL URL */
export function requirePostgresUrl(option: string, url: string | undefined): string {
  if (!url) throw new InvalidConfigError(option, "is required");
  if (!isPostgresUrl(url)) throw new InvalidConfigError(option, "must be a postgresql:// URL");
  return url;
}
