import { z } from "zod";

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

/**
 * A schema for settings of the form `name=value,name=value`. Its errors never quote a value, which may be a token.
 */
function namedValues(example: string) {
  const split = (text: string): string[] => text.split(/[,\n]/).flatMap((one) => one.trim() || []);
  return z
    .string()
    .default("")
    .refine(
      (text) => split(text).every((pair) => PAIR.test(pair)),
      `must be comma-separated pairs, such as ${example}`,
    )
    .transform((text) =>
      split(text).map((pair) => {
        const [, name = "", value = ""] = PAIR.exec(pair) ?? [];
        return { name, value };
      }),
    )
    .superRefine((pairs, context) => {
      const repeated = pairs.find(
        ({ name }, at) => pairs.findIndex((one) => one.name === name) < at,
      );
      if (repeated)
        context.addIssue({ code: "custom", message: `lists the name '${repeated.name}' twice` });
    });
}

/** The schema of `SAGASCOPE_SIBLINGS`. */
export const siblingUrls = namedValues("eu=https://eu.sagas.example.com")
  .refine((pairs) => pairs.length <= SIBLINGS_MAX, `must list at most ${SIBLINGS_MAX} consoles`)
  .superRefine((pairs, context) => {
    const unsafe = pairs.find(({ value }) => !isSafeOrigin(value));
    if (unsafe === undefined) return;
    const message = `must list https:// URLs (http:// only for localhost) without a path, query or credentials: check '${unsafe.name}'`;
    context.addIssue({ code: "custom", message });
  });

/** The schema of `SAGASCOPE_SIBLING_TOKENS`. */
export const siblingTokens = namedValues("eu=sgs_TOKEN");

function isSafeOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { href, origin, protocol, hostname } = new URL(text);
  const isPrivate = protocol === "https:" || (protocol === "http:" && LOOPBACK.has(hostname));
  return isPrivate && href === `${origin}/`;
}

interface SiblingSettings {
  readonly SAGASCOPE_SIBLINGS: z.infer<typeof siblingUrls>;
  readonly SAGASCOPE_SIBLING_TOKENS: z.infer<typeof siblingTokens>;
  readonly SAGASCOPE_PUBLIC_URL?: string;
}

/**
 * The configured sibling consoles. This console is filtered out, so that all consoles can share one list. A sibling
 * without a configured token gets an empty string.
 */
export function siblingsOf(settings: SiblingSettings): readonly Sibling[] {
  const own = settings.SAGASCOPE_PUBLIC_URL && new URL(settings.SAGASCOPE_PUBLIC_URL).origin;
  return settings.SAGASCOPE_SIBLINGS.map(({ name, value }) => ({
    name,
    origin: new URL(value).origin,
    token: settings.SAGASCOPE_SIBLING_TOKENS.find((token) => token.name === name)?.value ?? "",
  })).filter(({ origin }) => origin !== own);
}
