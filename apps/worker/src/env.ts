import { readFileSync } from "node:fs";
import type { RetentionPolicy } from "@sagascope/core";
import { z } from "zod";
import { UsageError } from "./cli/errors.ts";
import { isPostgresUrl } from "./postgres-url.ts";

const DEFAULT_PORT = 4280;
const DEFAULT_LEASE_MS = 10_000;
const HEARTBEAT_MAX_MS = 2_500;
/** A worker keeps its leases although it misses a few heartbeats. */
const HEARTBEATS_PER_LEASE = 4;

const optionalText = z
  .string()
  .optional()
  .transform((text) => text || undefined); // `VAR=` means that it is not set

const DAY_MS = 86_400_000;

/** An age of a day or more, in ms. */
const optionalAge = optionalText.transform((text, context) => {
  if (text === undefined) return undefined;
  const [, number] = /^(\d{1,5})d$/.exec(text) ?? [];
  if (number !== undefined && Number(number) >= 1) return Number(number) * DAY_MS;
  context.addIssue({ code: "custom", message: "must be a number of days, such as 30d" });
  return z.NEVER;
});

/** A whole number within bounds, or not set. */
const optionalCount = (min: number, max: number) =>
  optionalText.transform((text, context) => {
    if (text === undefined) return undefined;
    const count = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
    if (count >= min && count <= max) return count;
    const message = `must be an integer from ${min} to ${max}, got '${text}'`;
    context.addIssue({ code: "custom", message });
    return z.NEVER;
  });

const schema = z.object({
  /** The database; absent where `sagascope up` brings its own. */
  DATABASE_URL: optionalText.refine(isPostgresUrl, "must be a postgresql:// URL"),
  /** The same database without a pooler, for LISTEN and migrations. */
  SAGASCOPE_DIRECT_DATABASE_URL: optionalText.refine(isPostgresUrl, "must be a postgresql:// URL"),
  /** The console's port; 0 for any free one. */
  PORT: z.preprocess(
    emptyIsUnset,
    z.coerce.number().int().min(0).max(65_535).default(DEFAULT_PORT),
  ),
  /** The address the console listens on. */
  HOST: z.string().default("127.0.0.1"),
  /** The folder for the embedded database, keys and logs. */
  SAGASCOPE_DATA: z.string().default(".sagascope"),
  /** The project file; see `locateProject`. */
  SAGASCOPE_PROJECT: optionalText,
  /** Where the console is, as seen from outside. */
  SAGASCOPE_URL: optionalText,
  /** The console that commands ask instead of the database, and the token they show it. */
  SAGASCOPE_CONSOLE: optionalText.refine(isHttpUrl, "must be an http:// or https:// URL"),
  SAGASCOPE_TOKEN: optionalText,
  /** Keys that dead letters' originals are sealed with. */
  SAGASCOPE_SEAL_KEYS: optionalText,
  /** How long a worker may be silent before others take over its work. */
  SAGASCOPE_LEASE_MS: optionalCount(1_000, 30_000),
  /** How often a worker renews its leases and checks for dead workers. */
  SAGASCOPE_HEARTBEAT_MS: optionalCount(50, HEARTBEAT_MAX_MS),
  /** How long a worker whose database session broke may take to come back before others take over its work. */
  SAGASCOPE_SESSION_GRACE_MS: optionalCount(0, 600_000),
  /** Service calls that a worker has under way at once. */
  SAGASCOPE_CALLS_MAX: optionalCount(1, 10_000),
  /** Events that a worker holds in memory at once, and as many due timers. */
  SAGASCOPE_HELD_MAX: optionalCount(1, 100_000),
  /** Steps in one transaction. */
  SAGASCOPE_BATCH_MAX: optionalCount(1, 1_000),
  /** Transactions with steps at once: fewer than a worker has connections for steps. */
  SAGASCOPE_BATCHES_MAX: optionalCount(1, 6),
  /** Between looks for work that no hint announced. */
  SAGASCOPE_SWEEP_MS: optionalCount(10, 60_000),
  /** How long a worker that is told to stop may take to finish what it holds; the rest is handed back. */
  SAGASCOPE_STOP_MS: optionalCount(0, 600_000),
  /** How long the workers of a newer project revision must be gone before an older one becomes current. */
  SAGASCOPE_ROLLBACK_MS: optionalCount(1_000, 600_000),
  /** Where a worker serves `/livez` and `/readyz`; not set: no port is opened. */
  SAGASCOPE_HEALTH_PORT: optionalCount(0, 65_535),
  /** The address of that port; not set: all interfaces. */
  SAGASCOPE_HEALTH_HOST: optionalText,
  /** The secret that sessions are signed with. */
  BETTER_AUTH_SECRET: optionalText,
  /** How long events that nobody needs any more are kept: `30d`; not set: for ever. */
  SAGASCOPE_KEEP_EVENTS: optionalAge,
  /** Steps of instances that are over. */
  SAGASCOPE_KEEP_HISTORY: optionalAge,
  /** Finished instances, with their calls. */
  SAGASCOPE_KEEP_INSTANCES: optionalAge,
  /** The deduplication window of machines without `receiptTtlMs`; not set: 7 days. */
  SAGASCOPE_KEEP_RECEIPTS: optionalAge,
  /** Operators' commands and bulk jobs that are over, and frozen selections. */
  SAGASCOPE_KEEP_OPERATIONS: optionalAge,
  /** Where spans are sent by OTLP over HTTP, as OpenTelemetry names it; not set: nowhere. */
  OTEL_EXPORTER_OTLP_ENDPOINT: optionalText.refine(isHttpUrl, "must be an http:// or https:// URL"),
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: optionalText,
  OTEL_EXPORTER_OTLP_PROTOCOL: optionalText,
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: optionalText,
  OTEL_SDK_DISABLED: optionalText,
  OTEL_TRACES_EXPORTER: optionalText,
  /** Hosts that alerts may be sent to although they are in a private network, separated by commas. */
  SAGASCOPE_ALERT_HOSTS: optionalText,
  /** Print the stack of an unexpected error. */
  SAGASCOPE_DEBUG: optionalText,
});

/** The settings that come from the environment; the only place that knows their names. */
export interface Env {
  readonly databaseUrl: string | undefined;
  readonly directDatabaseUrl?: string;
  readonly port: number;
  readonly host: string;
  readonly dataDir: string;
  readonly project: string | undefined;
  readonly consoleUrl: string | undefined;
  /** The console that commands ask, in place of a database. */
  readonly askedConsole: string | undefined;
  readonly token: string | undefined;
  readonly sealKeys: string | undefined;
  readonly sessionGraceMs: number | undefined;
  readonly leases: WorkerLeases;
  readonly pace: WorkerPace;
  readonly rollbackMs?: number;
  readonly healthPort?: number;
  readonly healthHost?: string;
  readonly authSecret: string | undefined;
  /** What is taken away once it is so old, in ms; what is not named is kept for ever. */
  readonly retention: RetentionPolicy;
  /** The collector of traces. */
  readonly otlpEndpoint: string | undefined;
  readonly otlpProtocol?: string;
  readonly alertHosts: readonly string[];
  readonly debug: boolean;
}

/** How much a worker does at once; what is not named is the engine's default. */
export interface WorkerPace {
  readonly callsMax?: number;
  readonly heldMax?: number;
  readonly batchMax?: number;
  readonly batchesMax?: number;
  readonly sweepMs?: number;
  readonly stopMs?: number;
}

/** How long a worker's leases last, and how often it renews them. */
export interface WorkerLeases {
  /** For its shards, and for its own registration. */
  readonly leaseMs: number;
  /** For its service calls. */
  readonly effectLeaseMs: number;
  readonly heartbeatMs: number;
}

/** The variables that are read. */
export const VARIABLES: readonly string[] = Object.keys(schema.shape);

/** @throws {UsageError} naming the first variable that cannot be used */
export function parseEnv(
  variables: Readonly<Record<string, string | undefined>>,
  warn?: (text: string) => void,
): Env {
  const parsed = schema.safeParse(withFiles(withOwnDatabase(variables)));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const name = issue?.path.join(".");
    const advice = name === "DATABASE_URL" ? ` (${OWN_DATABASE_ADVICE})` : "";
    throw new UsageError(`environment variable ${name}: ${issue?.message}${advice}`);
  }
  const { data } = parsed;
  // Other programs share this variable, and gRPC exporters accept a bare host:port.
  if (!isHttpUrl(data.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT)) {
    warn?.("ignoring OTEL_EXPORTER_OTLP_TRACES_ENDPOINT, which is not an http:// or https:// URL");
    data.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT = undefined;
  }
  return {
    databaseUrl: data.DATABASE_URL,
    directDatabaseUrl: data.SAGASCOPE_DIRECT_DATABASE_URL,
    port: data.PORT,
    host: data.HOST,
    dataDir: data.SAGASCOPE_DATA,
    project: data.SAGASCOPE_PROJECT,
    consoleUrl: data.SAGASCOPE_URL,
    askedConsole: data.SAGASCOPE_CONSOLE,
    token: data.SAGASCOPE_TOKEN,
    sealKeys: data.SAGASCOPE_SEAL_KEYS,
    sessionGraceMs: data.SAGASCOPE_SESSION_GRACE_MS,
    leases: planLeases(data.SAGASCOPE_LEASE_MS ?? DEFAULT_LEASE_MS, data.SAGASCOPE_HEARTBEAT_MS),
    pace: withoutAbsent({
      callsMax: data.SAGASCOPE_CALLS_MAX,
      heldMax: data.SAGASCOPE_HELD_MAX,
      batchMax: data.SAGASCOPE_BATCH_MAX,
      batchesMax: data.SAGASCOPE_BATCHES_MAX,
      sweepMs: data.SAGASCOPE_SWEEP_MS,
      stopMs: data.SAGASCOPE_STOP_MS,
    }),
    rollbackMs: data.SAGASCOPE_ROLLBACK_MS,
    healthPort: data.SAGASCOPE_HEALTH_PORT,
    healthHost: data.SAGASCOPE_HEALTH_HOST,
    authSecret: data.BETTER_AUTH_SECRET,
    retention: withoutAbsent({
      events: data.SAGASCOPE_KEEP_EVENTS,
      history: data.SAGASCOPE_KEEP_HISTORY,
      instances: data.SAGASCOPE_KEEP_INSTANCES,
      receipts: data.SAGASCOPE_KEEP_RECEIPTS,
      operations: data.SAGASCOPE_KEEP_OPERATIONS,
    }),
    otlpEndpoint:
      data.OTEL_SDK_DISABLED?.toLowerCase() === "true" || data.OTEL_TRACES_EXPORTER === "none"
        ? undefined
        : (data.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT ?? data.OTEL_EXPORTER_OTLP_ENDPOINT),
    otlpProtocol: data.OTEL_EXPORTER_OTLP_TRACES_PROTOCOL ?? data.OTEL_EXPORTER_OTLP_PROTOCOL,
    alertHosts: listOf(data.SAGASCOPE_ALERT_HOSTS),
    debug: data.SAGASCOPE_DEBUG !== undefined,
  };
}

function planLeases(leaseMs: number, heartbeatMs: number | undefined): WorkerLeases {
  const heartbeatMaxMs = Math.min(HEARTBEAT_MAX_MS, Math.floor(leaseMs / HEARTBEATS_PER_LEASE));
  if (heartbeatMs !== undefined && heartbeatMs > heartbeatMaxMs) {
    throw new UsageError(
      `environment variable SAGASCOPE_HEARTBEAT_MS: must be at most ${heartbeatMaxMs}, a quarter of SAGASCOPE_LEASE_MS, got '${heartbeatMs}'`,
    );
  }
  return {
    leaseMs,
    effectLeaseMs: Math.round(1.5 * leaseMs),
    heartbeatMs: heartbeatMs ?? heartbeatMaxMs,
  };
}

/** How to keep Sagascope out of the database that an application's `.env` names. */
export const OWN_DATABASE_ADVICE =
  "set SAGASCOPE_DATABASE_URL to another PostgreSQL URL, or to 'embedded', to override it";

/** SAGASCOPE_DATABASE_URL takes precedence, because DATABASE_URL often belongs to the application. */
function withOwnDatabase(
  variables: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string | undefined>> {
  const own = variables.SAGASCOPE_DATABASE_URL;
  if (!own) return variables;
  const url = own === "embedded" ? undefined : own;
  if (isPostgresUrl(url)) return { ...variables, DATABASE_URL: url, DATABASE_URL_FILE: undefined };
  throw new UsageError(
    "environment variable SAGASCOPE_DATABASE_URL: must be a postgresql:// URL or 'embedded'",
  );
}

function listOf(text: string | undefined): readonly string[] {
  return (text ?? "").split(",").flatMap((entry) => entry.trim() || []);
}

/** Settings that may stand in a file instead, whose name is told by `<NAME>_FILE`, as container platforms mount secrets. */
export const SECRET_SETTINGS = [
  "DATABASE_URL",
  "SAGASCOPE_DIRECT_DATABASE_URL",
  "SAGASCOPE_TOKEN",
  "SAGASCOPE_SEAL_KEYS",
  "BETTER_AUTH_SECRET",
] as const;

/** Secrets that only a console reads, and the doctor looks after. */
export const CONSOLE_SECRET_SETTINGS = [
  "SAGASCOPE_OIDC_CLIENT_SECRET",
  "SAGASCOPE_SIBLING_TOKENS",
] as const;

function withFiles(
  variables: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string | undefined>> {
  const read = SECRET_SETTINGS.flatMap((name) => {
    const file = variables[`${name}_FILE`];
    if (!file) return [];
    if (variables[name]) {
      throw new UsageError(`environment variables ${name} and ${name}_FILE are both set`);
    }
    return [[name, readSecret(name, file)] as const];
  });
  return { ...variables, ...Object.fromEntries(read) };
}

function readSecret(name: string, file: string): string {
  try {
    return readFileSync(file, "utf8").replace(/\r?\n$/, "");
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new UsageError(`environment variable ${name}_FILE: the file cannot be read (${code})`);
  }
}

function emptyIsUnset(text: unknown): unknown {
  return text === "" ? undefined : text;
}

function withoutAbsent<Name extends string>(
  numbers: Readonly<Record<Name, number | undefined>>,
): { readonly [Each in Name]?: number } {
  const present = Object.entries(numbers).filter(([, number]) => number !== undefined);
  return Object.fromEntries(present) as { readonly [Each in Name]?: number };
}

/** Whether a text is the address of a console. */
export function isHttpUrl(text: string | undefined): boolean {
  return text === undefined || (URL.canParse(text) && /^https?:/.test(text));
}
