import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeFileText, NOT_UTF8 } from "@sagascope/core/internal/file-text";
import { readShare, type Share, shareProblem } from "@sagascope/core/internal/share";
import { followUrlFile } from "@sagascope/core/internal/url-files";
import type { RetentionPolicy } from "@sagascope/core/internal/worker-types";
import { z } from "zod";
import { UsageError } from "./cli/errors.ts";
import { isPostgresUrl } from "./postgres-url.ts";

const DEFAULT_PORT = 4280;
const DEFAULT_LEASE_MS = 10_000;
const HEARTBEAT_MAX_MS = 2_500;
/** The minimum number of heartbeats per lease period, so that a worker can miss a few without losing its leases. */
const HEARTBEATS_PER_LEASE = 4;

const optionalText = z
  .string()
  .optional()
  .transform((text) => text || undefined); // `VAR=` counts as unset

const DAY_MS = 86_400_000;

/** A period of at least one day, such as `30d`, converted to ms. */
const optionalAge = optionalText.transform((text, context) => {
  if (text === undefined) return undefined;
  const [, number] = /^(\d{1,5})d$/.exec(text) ?? [];
  if (number !== undefined && Number(number) >= 1) return Number(number) * DAY_MS;
  context.addIssue({ code: "custom", message: "must be a number of days, such as 30d" });
  return z.NEVER;
});

/** An optional integer within bounds. */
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
  /** The database. If unset, `sagascope up` runs an embedded one. */
  DATABASE_URL: optionalText.refine(isPostgresUrl, "must be a postgresql:// URL"),
  /** The same database without a pooler, for LISTEN and migrations. */
  SAGASCOPE_DIRECT_DATABASE_URL: optionalText.refine(isPostgresUrl, "must be a postgresql:// URL"),
  /** The console's port; 0 for any free one. */
  PORT: z.preprocess(
    emptyIsUnset,
    z.coerce.number().int().min(0).max(65_535).default(DEFAULT_PORT),
  ),
  /** The address the console listens on. */
  HOST: z.preprocess(emptyIsUnset, z.string().default("127.0.0.1")),
  /** The folder for the embedded database, keys and logs. */
  SAGASCOPE_DATA: z.preprocess(emptyIsUnset, z.string().default(".sagascope")),
  /** The project file; see `locateProject`. */
  SAGASCOPE_PROJECT: optionalText,
  /** The console's external URL. */
  SAGASCOPE_URL: optionalText,
  /** The console that commands connect to instead of the database, and their API token. */
  SAGASCOPE_CONSOLE: optionalText.refine(isHttpUrl, "must be an http:// or https:// URL"),
  SAGASCOPE_TOKEN: optionalText,
  /** The keys that encrypt the original payloads of dead letters. */
  SAGASCOPE_SEAL_KEYS: optionalText,
  /** The database's share of the subjects, such as `1/4`. */
  SAGASCOPE_SHARE: optionalText.transform((text, context) => {
    const share = readShare(text);
    if (text === undefined || share !== undefined) return share;
    context.addIssue({ code: "custom", message: shareProblem(text) });
    return z.NEVER;
  }),
  /** How long a worker may go without a heartbeat before other workers take over its work. */
  SAGASCOPE_LEASE_MS: optionalCount(1_000, 30_000),
  /** How often a worker renews its leases and checks for dead workers. */
  SAGASCOPE_HEARTBEAT_MS: optionalCount(50, HEARTBEAT_MAX_MS),
  /** How long a worker may take to reconnect after losing its database session, before others take over its work. */
  SAGASCOPE_SESSION_GRACE_MS: optionalCount(0, 600_000),
  /** Maximum in-flight service calls per worker. */
  SAGASCOPE_CALLS_MAX: optionalCount(1, 10_000),
  /** Maximum events that a worker holds in memory. The same limit applies to due timers. */
  SAGASCOPE_HELD_MAX: optionalCount(1, 100_000),
  /** Maximum steps per transaction. */
  SAGASCOPE_BATCH_MAX: optionalCount(1, 1_000),
  /**
   * Maximum concurrent step transactions. The upper bound is below the size of a worker's connection pool for steps.
   */
  SAGASCOPE_BATCHES_MAX: optionalCount(1, 6),
  /** The memory for a worker's cached instances, in megabytes. */
  SAGASCOPE_CACHE_MB: optionalCount(1, 65_536),
  SAGASCOPE_IN_FLIGHT_MB: optionalCount(1, 65_536),
  /** Fallback polling interval for work that arrived without a notification. */
  SAGASCOPE_SWEEP_MS: optionalCount(10, 60_000),
  /** How long a stopping worker may take to finish its in-flight work. Unfinished work is released. */
  SAGASCOPE_STOP_MS: optionalCount(0, 600_000),
  /** How long the workers of a newer project revision must be gone before an older one becomes current. */
  SAGASCOPE_ROLLBACK_MS: optionalCount(1_000, 600_000),
  /** The port on which a worker serves `/livez` and `/readyz`. If unset, no port is opened. */
  SAGASCOPE_HEALTH_PORT: optionalCount(0, 65_535),
  /** The address on which the health port listens. If unset, all interfaces. */
  SAGASCOPE_HEALTH_HOST: optionalText,
  /** The secret that signs sessions. */
  BETTER_AUTH_SECRET: optionalText,
  /** How long to keep events that are no longer needed, such as `30d`. If unset, forever. */
  SAGASCOPE_KEEP_EVENTS: optionalAge,
  /** How long to keep the step history of finished instances. */
  SAGASCOPE_KEEP_HISTORY: optionalAge,
  /** How long to keep finished instances and their service calls. */
  SAGASCOPE_KEEP_INSTANCES: optionalAge,
  /** The deduplication window of machines without `receiptTtlMs`. If unset, 7 days, or as long as the instance runs. */
  SAGASCOPE_KEEP_RECEIPTS: optionalAge,
  /** How long to keep finished operator commands, bulk jobs and frozen selections. */
  SAGASCOPE_KEEP_OPERATIONS: optionalAge,
  /** OpenTelemetry's standard variable for the OTLP/HTTP endpoint. If unset, no spans are exported. */
  OTEL_EXPORTER_OTLP_ENDPOINT: optionalText,
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: optionalText,
  OTEL_EXPORTER_OTLP_PROTOCOL: optionalText,
  OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: optionalText,
  OTEL_SDK_DISABLED: optionalText,
  OTEL_TRACES_EXPORTER: optionalText,
  /** Comma-separated hosts that may receive alerts even though they are on a private network. */
  SAGASCOPE_ALERT_HOSTS: optionalText,
  /** Print the stack of an unexpected error. */
  SAGASCOPE_DEBUG: optionalText,
});

/** The settings that come from the environment. Only this module knows the variables' names. */
export interface Env {
  readonly databaseUrl: string | undefined;
  readonly directDatabaseUrl?: string;
  readonly port: number;
  readonly host: string;
  readonly dataDir: string;
  readonly project: string | undefined;
  readonly consoleUrl: string | undefined;
  /** The console that commands connect to instead of a database. */
  readonly askedConsole: string | undefined;
  readonly token: string | undefined;
  readonly sealKeys: string | undefined;
  readonly share?: Share;
  readonly sessionGraceMs: number | undefined;
  readonly leases: WorkerLeases;
  readonly pace: WorkerPace;
  readonly rollbackMs?: number;
  readonly healthPort?: number;
  readonly healthHost?: string;
  readonly authSecret: string | undefined;
  /**
   * The age in ms at which each kind of data is deleted. Unlisted kinds are kept forever, except receipts, which
   * default to 7 days.
   */
  readonly retention: RetentionPolicy;
  /** The URL to which spans are sent. */
  readonly otlpEndpoint: string | undefined;
  readonly otlpProtocol?: string;
  readonly alertHosts: readonly string[];
  readonly debug: boolean;
}

/** A worker's concurrency and timing limits. Unset ones use the engine's defaults. */
export interface WorkerPace {
  readonly callsMax?: number;
  readonly heldMax?: number;
  readonly batchMax?: number;
  readonly batchesMax?: number;
  readonly cacheMb?: number;
  readonly inFlightMb?: number;
  readonly sweepMs?: number;
  readonly stopMs?: number;
}

/** How long a worker's leases last, and how often it renews them. */
export interface WorkerLeases {
  /** The duration of a worker's shard leases and of its own registration. */
  readonly leaseMs: number;
  /** The duration of a worker's leases on service calls. */
  readonly effectLeaseMs: number;
  readonly heartbeatMs: number;
}

/** The names of the variables that `parseEnv` reads. */
export const VARIABLES: readonly string[] = Object.keys(schema.shape);

/** @throws {UsageError} naming the first invalid variable */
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
    share: data.SAGASCOPE_SHARE,
    sessionGraceMs: data.SAGASCOPE_SESSION_GRACE_MS,
    leases: planLeases(data.SAGASCOPE_LEASE_MS ?? DEFAULT_LEASE_MS, data.SAGASCOPE_HEARTBEAT_MS),
    pace: withoutAbsent({
      callsMax: data.SAGASCOPE_CALLS_MAX,
      heldMax: data.SAGASCOPE_HELD_MAX,
      batchMax: data.SAGASCOPE_BATCH_MAX,
      batchesMax: data.SAGASCOPE_BATCHES_MAX,
      cacheMb: data.SAGASCOPE_CACHE_MB,
      inFlightMb: data.SAGASCOPE_IN_FLIGHT_MB,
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
    otlpEndpoint: findTracesUrl(data, warn),
    otlpProtocol: data.OTEL_EXPORTER_OTLP_TRACES_PROTOCOL ?? data.OTEL_EXPORTER_OTLP_PROTOCOL,
    alertHosts: listOf(data.SAGASCOPE_ALERT_HOSTS),
    debug: data.SAGASCOPE_DEBUG !== undefined,
  };
}

/**
 * Undefined if tracing is off. An endpoint that is not an HTTP URL is ignored instead of refused: other programs share these
 * variables, and gRPC exporters accept a bare host:port.
 */
function findTracesUrl(
  data: z.infer<typeof schema>,
  warn: ((text: string) => void) | undefined,
): string | undefined {
  if (data.OTEL_SDK_DISABLED?.toLowerCase() === "true" || data.OTEL_TRACES_EXPORTER === "none")
    return undefined;
  const read = (name: `OTEL_EXPORTER_OTLP_${"TRACES_" | ""}ENDPOINT`): string | undefined => {
    if (isHttpUrl(data[name])) return data[name];
    warn?.(`ignoring ${name}, which is not an http:// or https:// URL`);
    return undefined;
  };
  return (
    read("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") ??
    read("OTEL_EXPORTER_OTLP_ENDPOINT")?.replace(/\/?(?=[?#]|$)/, "/v1/traces")
  );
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

/** Advice for messages: how to stop Sagascope from using the database that an application's `.env` names. */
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

/**
 * Settings that can instead be read from a file named by `<NAME>_FILE`, which is how container platforms mount secrets.
 */
export const SECRET_SETTINGS = [
  "DATABASE_URL",
  "SAGASCOPE_DIRECT_DATABASE_URL",
  "SAGASCOPE_TOKEN",
  "SAGASCOPE_SEAL_KEYS",
  "BETTER_AUTH_SECRET",
] as const;

/** Secrets that only the console reads, and that `doctor` checks. */
export const CONSOLE_SECRET_SETTINGS = [
  "SAGASCOPE_OIDC_CLIENT_SECRET",
  "SAGASCOPE_SIBLING_TOKENS",
  "SAGASCOPE_PREVIOUS_AUTH_SECRET",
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
    const secret = readSecret(name, file);
    if (name.endsWith("DATABASE_URL")) followUrlFile(secret, path.resolve(file));
    return [[name, secret] as const];
  });
  return { ...variables, ...Object.fromEntries(read) };
}

function readSecret(name: string, file: string): string {
  let text: string | undefined;
  try {
    text = decodeFileText(readFileSync(file));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new UsageError(`environment variable ${name}_FILE: the file cannot be read (${code})`);
  }
  if (text === undefined)
    throw new UsageError(`environment variable ${name}_FILE: the file ${NOT_UTF8}`);
  return text.replace(/\r?\n$/, "");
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

/** True for an http(s) URL or an unset variable. */
export function isHttpUrl(text: string | undefined): boolean {
  return text === undefined || (URL.canParse(text) && /^https?:/.test(text));
}
