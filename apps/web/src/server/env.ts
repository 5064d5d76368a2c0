import { readFileSync } from "node:fs";
import { decodeFileText, NOT_UTF8 } from "@sagascope/core/internal/file-text";
import {
  siblingsOf,
  siblingTokensProblem,
  siblingUrlsProblem,
} from "@sagascope/core/internal/siblings";
import { followUrlFile } from "@sagascope/core/internal/url-files";
import { z } from "zod";
import { SECOND_FACTOR_RULES } from "./auth/second-factor-rule.ts";
import { flag, groupRoles, sessionLength } from "./auth/sign-in-settings.ts";

const optionalText = z
  .string()
  .optional()
  .transform((text) => text || undefined); // `VAR=` counts as unset

/**
 * An http or https URL. Without the protocol check, `console.example.com:443` would parse as a URL whose scheme is the
 * host name. That URL's origin would be `null`, which is also the origin of every sandboxed frame.
 */
const webAddress = z.url({ protocol: /^https?$/, error: "must begin with http:// or https://" });

/**
 * A PostgreSQL connection string. Also allows `socket:` URLs and the path of a socket's folder, because `pg` accepts
 * them.
 */
const postgresUrl = z
  .string()
  .regex(/^((postgres(ql)?|pg|socket):|\/)/i, "must be a postgresql:// URL");

/**
 * A web address with any path removed. A path cannot be supported, because Next.js fixes the base path at build time
 * and the console ships prebuilt. The CLI warns if a path is given.
 */
const rootAddress = webAddress.transform((text) => {
  const { origin, pathname } = new URL(text);
  return pathname === "/" ? text : origin;
});

const NEED_ISSUER = [
  "SAGASCOPE_OIDC_GROUP_ROLES",
  "SAGASCOPE_OIDC_TRUST_EMAIL",
  "SAGASCOPE_OIDC_ONLY",
] as const;

const schema = z
  .object({
    DATABASE_URL: postgresUrl,
    /** A URL for the same database that bypasses any connection pooler; used for LISTEN. */
    SAGASCOPE_DIRECT_DATABASE_URL: z.preprocess(emptyIsUnset, postgresUrl.optional()),
    BETTER_AUTH_SECRET: z.string().min(32, "must have at least 32 characters"),
    /** The former `BETTER_AUTH_SECRET`; used only to re-encrypt second factors. */
    SAGASCOPE_PREVIOUS_AUTH_SECRET: optionalText,
    /** Keys for unsealing originals. Without them this console cannot unseal. */
    SAGASCOPE_SEAL_KEYS: optionalText,
    /** Comma-separated private-network hosts that alerts may be sent to. */
    SAGASCOPE_ALERT_HOSTS: z.string().default(""),
    PORT: z.preprocess(emptyIsUnset, z.coerce.number().int().min(1).max(65_535).default(3000)),
    /** Where browsers reach the console, if that is not `http://localhost:PORT`; https makes cookies secure. */
    SAGASCOPE_PUBLIC_URL: z.preprocess(emptyIsUnset, rootAddress.optional()),
    /** The address of a trace in a tracing backend, with `{traceId}` in place of its id. */
    SAGASCOPE_TRACE_URL: z.preprocess(
      emptyIsUnset,
      webAddress.includes("{traceId}", { error: "must contain {traceId}" }).optional(),
    ),
    /** Single sign-on: the OpenID Connect issuer and the console's client credentials. */
    SAGASCOPE_OIDC_ISSUER: z.preprocess(emptyIsUnset, webAddress.optional()),
    SAGASCOPE_OIDC_CLIENT_ID: optionalText,
    SAGASCOPE_OIDC_CLIENT_SECRET: optionalText,
    /** Shown on the button as "Sign in with NAME". */
    SAGASCOPE_OIDC_NAME: z.preprocess(emptyIsUnset, z.string().max(60).default("single sign-on")),
    /** The role for uninvited users who sign in with OIDC. If unset, there is no default role for them. */
    SAGASCOPE_OIDC_SIGN_UP_ROLE: optionalText,
    SAGASCOPE_OIDC_GROUP_ROLES: z.preprocess(emptyIsUnset, groupRoles.optional()),
    SAGASCOPE_OIDC_GROUPS_CLAIM: z.preprocess(emptyIsUnset, z.string().default("groups")),
    /** OIDC scopes to request in addition to `openid email profile`. */
    SAGASCOPE_OIDC_SCOPES: optionalText.transform((text) => text?.match(/[^\s,]+/g) ?? []),
    /** Treat an address as verified when the issuer omits `email_verified`. */
    SAGASCOPE_OIDC_TRUST_EMAIL: z.preprocess(emptyIsUnset, flag),
    /** Turn passwords off. */
    SAGASCOPE_OIDC_ONLY: z.preprocess(emptyIsUnset, flag),
    /** Time from sign-in to the end of a session, in ms. */
    SAGASCOPE_SESSION_LENGTH: z.preprocess(emptyIsUnset, sessionLength.optional()),
    /** The role for users who register themselves. If unset, registration is off. */
    SAGASCOPE_SIGN_UP_ROLE: optionalText,
    SAGASCOPE_REQUIRE_TOTP: z.preprocess(
      emptyIsUnset,
      z.enum(SECOND_FACTOR_RULES).default("nobody"),
    ),
    /** Event requests allowed per token per minute, across all consoles. */
    SAGASCOPE_INGEST_PER_MINUTE: z.preprocess(
      emptyIsUnset,
      z.coerce.number().int().min(1).max(100_000_000).default(60_000),
    ),
    /** The consoles of other deployments to include in searches, and an API token for each. */
    SAGASCOPE_SIBLINGS: checkedText(siblingUrlsProblem),
    SAGASCOPE_SIBLING_TOKENS: checkedText(siblingTokensProblem),
    /** The number of proxies in front of the console, each of which adds an address to `X-Forwarded-For`. */
    SAGASCOPE_PROXIES: z.preprocess(
      emptyIsUnset,
      z.coerce.number().int().min(0).max(10).default(0),
    ),
  })
  .refine(
    (all) =>
      (all.SAGASCOPE_OIDC_ISSUER === undefined) === (all.SAGASCOPE_OIDC_CLIENT_ID === undefined),
    {
      path: ["SAGASCOPE_OIDC_ISSUER"],
      message: "and SAGASCOPE_OIDC_CLIENT_ID must be set together",
    },
  )
  .superRefine((all, context) => {
    const refuse = (name: string, message: string): void =>
      context.addIssue({ code: "custom", path: [name], message });
    for (const name of NEED_ISSUER) {
      if (all[name] && !all.SAGASCOPE_OIDC_ISSUER) refuse(name, "requires SAGASCOPE_OIDC_ISSUER");
    }
    if (all.SAGASCOPE_OIDC_ONLY && all.SAGASCOPE_SIGN_UP_ROLE) {
      refuse("SAGASCOPE_SIGN_UP_ROLE", "needs passwords, which SAGASCOPE_OIDC_ONLY turns off");
    }
  })
  .superRefine((all, context) => {
    if (context.issues.length > 0) return; // `siblingsOf` needs valid URLs
    const missing = siblingsOf(all).find(({ token }) => token === "");
    if (missing === undefined) return;
    const message = `has no token for '${missing.name}', which SAGASCOPE_SIBLINGS lists`;
    context.addIssue({ code: "custom", path: ["SAGASCOPE_SIBLING_TOKENS"], message });
  });

export type Env = z.infer<typeof schema>;

/** Settings that can instead be read from the file named by `<NAME>_FILE`. */
const SECRETS = [
  "DATABASE_URL",
  "SAGASCOPE_DIRECT_DATABASE_URL",
  "BETTER_AUTH_SECRET",
  "SAGASCOPE_PREVIOUS_AUTH_SECRET",
  "SAGASCOPE_SEAL_KEYS",
  "SAGASCOPE_OIDC_CLIENT_SECRET",
  "SAGASCOPE_SIBLING_TOKENS",
] as const;

type Variables = Readonly<Record<string, string | undefined>>;

let parsed: Env | undefined;

/**
 * The environment, parsed on first use so that a build does not need it.
 *
 * @throws {Error} naming each missing or invalid variable, but never its value
 */
export function env(): Env {
  parsed ??= parseEnv(process.env);
  return parsed;
}

/** The console's address, as its users reach it. */
export function consoleUrl(): string {
  const { SAGASCOPE_PUBLIC_URL, PORT } = env();
  return SAGASCOPE_PUBLIC_URL ?? `http://localhost:${PORT}`;
}

/**
 * Parse and validate environment variables.
 *
 * @throws {Error} naming each missing or invalid variable, but never its value
 */
export function parseEnv(source: Variables): Env {
  const result = schema.safeParse(withFiles(source));
  if (result.success) return result.data;
  const problems = result.error.issues.map((issue) => `${issue.path.join(".")} ${issue.message}`);
  throw new Error(`the console's environment is unusable: ${problems.join("; ")}`);
}

/** Read each secret from the file that `<NAME>_FILE` names. Setting both `<NAME>` and `<NAME>_FILE` is an error. */
function withFiles(source: Variables): Variables {
  const read = SECRETS.flatMap((name) => {
    const file = source[`${name}_FILE`];
    if (!file) return [];
    if (source[name]) {
      throw new Error(
        `the console's environment is unusable: ${name} and ${name}_FILE are both set`,
      );
    }
    const secret = readSecret(name, file);
    if (name.endsWith("DATABASE_URL")) followUrlFile(secret, file);
    return [[name, secret] as const];
  });
  return { ...source, ...Object.fromEntries(read) };
}

function readSecret(name: string, file: string): string {
  let text: string | undefined;
  try {
    text = decodeFileText(readFileSync(file));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(`the console's environment is unusable: ${name}_FILE cannot be read (${code})`);
  }
  if (text === undefined)
    throw new Error(`the console's environment is unusable: ${name}_FILE ${NOT_UTF8}`);
  return text.replace(/\r?\n$/, "");
}

function checkedText(
  problemOf: (text: string | undefined) => string | undefined,
): typeof optionalText {
  return optionalText.superRefine((text, context) => {
    const message = problemOf(text);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  });
}

function emptyIsUnset(text: unknown): unknown {
  return text === "" ? undefined : text;
}
