/** The console of another deployment, which this one includes in searches. */
export interface Sibling {
  readonly name: string;
  /** The origin at which both this server and browsers reach the sibling. */
  readonly origin: string;
  /** An API token for the sibling. This server sends it only to `origin`. */
  readonly token: string;
}

const SIBLINGS_MAX = 16;
const PAIR = /^([A-Za-z0-9][\w.-]{0,39})=([!-~]+)$/;
const LOOPBACK = new Set(["localhost", "127.0.0.1", "[::1]"]);

/** The variables that configure siblings. The first two have the form `name=value,name=value`. */
export interface SiblingSettings {
  readonly SAGASCOPE_SIBLINGS?: string | undefined;
  readonly SAGASCOPE_SIBLING_TOKENS?: string | undefined;
  readonly SAGASCOPE_PUBLIC_URL?: string | undefined;
}

/** Both parts are empty for a malformed pair. */
interface Pair {
  readonly name: string;
  readonly value: string;
}

function pairsOf(text = ""): readonly Pair[] {
  return text
    .split(/[,\n]/)
    .flatMap((one) => one.trim() || [])
    .map((pair) => {
      const [, name = "", value = ""] = PAIR.exec(pair) ?? [];
      return { name, value };
    });
}

/** Never quotes a value, which may be a token. */
function pairsProblem(pairs: readonly Pair[], example: string): string | undefined {
  const names = pairs.map(({ name }) => name);
  if (names.includes("")) return `must be comma-separated pairs, such as ${example}`;
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  return repeated && `lists the name '${repeated}' twice`;
}

/** Why a value of `SAGASCOPE_SIBLINGS` is invalid; undefined if it is valid. */
export function siblingUrlsProblem(text: string | undefined): string | undefined {
  const pairs = pairsOf(text);
  const problem = pairsProblem(pairs, "eu=https://eu.sagas.example.com");
  if (problem !== undefined) return problem;
  if (pairs.length > SIBLINGS_MAX) return `must list at most ${SIBLINGS_MAX} consoles`;
  const unsafe = pairs.find(({ value }) => !isSafeOrigin(value));
  if (unsafe === undefined) return undefined;
  return `must list https:// URLs (http:// only for localhost) without a path, query or credentials: check '${unsafe.name}'`;
}

/** Why a value of `SAGASCOPE_SIBLING_TOKENS` is invalid; undefined if it is valid. */
export function siblingTokensProblem(text: string | undefined): string | undefined {
  return pairsProblem(pairsOf(text), "eu=sgs_TOKEN");
}

function isSafeOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { href, origin, protocol, hostname } = new URL(text);
  const isPrivate = protocol === "https:" || (protocol === "http:" && LOOPBACK.has(hostname));
  return isPrivate && href === `${origin}/`;
}

/**
 * The configured sibling consoles. This console is filtered out, so that all consoles can share one list. A sibling
 * without a configured token gets an empty string. Check {@link siblingUrlsProblem} first.
 */
export function siblingsOf(settings: SiblingSettings): readonly Sibling[] {
  const { SAGASCOPE_PUBLIC_URL: ownUrl = "" } = settings;
  const own = URL.canParse(ownUrl) ? new URL(ownUrl).origin : undefined;
  const tokens = pairsOf(settings.SAGASCOPE_SIBLING_TOKENS);
  return pairsOf(settings.SAGASCOPE_SIBLINGS)
    .map(({ name, value }) => ({
      name,
      origin: new URL(value).origin,
      token: tokens.find((token) => token.name === name)?.value ?? "",
    }))
    .filter(({ origin }) => origin !== own);
}
