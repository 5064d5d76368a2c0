import { findActiveTraceparent, TRACE_HEADER } from "../kernel/caller-trace.ts";
import { InvalidConfigError, SagascopeError } from "../kernel/errors.ts";
import type { JsonObject } from "../kernel/json.ts";
import { stringifyDoubles } from "../kernel/scan-json.ts";
import {
  ForeignSubjectError,
  readShare,
  SHARE_HEADER,
  type Share,
  shareText,
} from "../kernel/share.ts";
import type { RefusalReason } from "../ports/stored-answer.ts";
import type { MachineRef } from "../projects/machine-types.ts";
import type { Client, ResultOptions, SendOptions, WriteOptions } from "./client.ts";
import {
  ClientRequestError,
  ErasedStartError,
  EventRefusedError,
  InstanceDeletedError,
  type NoResult,
  NoResultError,
  StartConflictError,
  startFailureOf,
  UnknownMachineError,
} from "./errors.ts";
import { EVENT_STREAM } from "./event-stream.ts";
import { parseAnswer } from "./http-answer.ts";
import { streamProgress, type WatchConnection } from "./http-watch.ts";
import { wrongShareError } from "./listed-share.ts";
import {
  cancelJson,
  DEFAULT_RESULT_TIMEOUT_MS,
  eventJson,
  idOfMachine,
  requireHintKey,
  requireOptions,
  requireSubject,
  requireTimeout,
  requireWait,
  startInputJson,
} from "./requests.ts";
import { watchOf } from "./watching.ts";

/** The longest time that one HTTP request waits for a result. It is below the idle timeouts of common proxies. */
export const HTTP_WAIT_MAX_MS = 25_000;
/** The console's response timeout, in addition to any requested wait. */
const RESPONSE_TIMEOUT_MS = 30_000;
/** The delay before `result` retries during an outage. */
const RETRY_MS = 500;
/**
 * The statuses that count as an outage: no response (`undefined`), or a proxy or console reporting that its upstream is
 * down.
 */
const OUTAGE_STATUSES = [undefined, 502, 503, 504];

/** The options of a client that connects through a console. */
export interface HttpClientOptions {
  /** The console's URL. */
  readonly url: string;
  /** An API token with the scopes that the operations need. */
  readonly token: string;
}

interface Call {
  readonly machine: MachineRef;
  readonly subject: string;
  readonly path: string;
  readonly body?: object;
  readonly signal?: AbortSignal | undefined;
}

/**
 * A client that calls the console's HTTP API, and needs only `fetch`. Reading a masked field of returned data throws,
 * unless the token has the scope `unmasked`.
 *
 * @param listed - the share that the console's database must hold
 * @throws {InvalidConfigError} unless both `url` and `token` are set
 */
export function createHttpClient(options: HttpClientOptions, listed?: Share): Client {
  const { origin, token } = checkOptions(options);
  const inFlight = new Set<() => void>();
  let isClosed = false;
  /** Until the console has answered once, a watch takes an outage for a wrong URL. */
  let hasAnswered = false;

  /**
   * Call `abort` on the signal or on `close`, until the returned function is called. Aborting is wired up by hand, because
   * some edge runtimes lack `AbortSignal.any` and `AbortSignal.timeout`.
   */
  const onStop = (abort: () => void, signal?: AbortSignal): (() => void) => {
    inFlight.add(abort);
    signal?.addEventListener("abort", abort);
    if (isClosed || signal?.aborted) abort();
    return () => {
      inFlight.delete(abort);
      signal?.removeEventListener("abort", abort);
    };
  };

  const fetchFrom = async (
    call: Call,
    headers: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<Response> => {
    const { body } = call;
    const traceparent = body && findActiveTraceparent();
    const response = await fetch(new URL(call.path, origin).href, {
      method: body === undefined ? "GET" : "POST",
      headers: {
        authorization: `Bearer ${token}`,
        "content-type": "application/json",
        ...(listed && { [SHARE_HEADER]: shareText(listed) }),
        ...(traceparent && { [TRACE_HEADER]: traceparent }),
        ...headers,
      },
      body: body === undefined ? null : stringifyDoubles(body),
      signal,
      redirect: "manual", // not "error", which Cloudflare Workers reject
    });
    hasAnswered ||= response.ok;
    return response;
  };

  const noResponse = (cause: unknown, isAborted: boolean): ClientRequestError => {
    const whyAborted = isClosed ? "the client was closed" : "the request timed out";
    // Mask the token, because the error that `fetch` throws for an invalid header quotes the header's value.
    const why = isAborted
      ? whyAborted
      : reasonOf(cause).replaceAll(`Bearer ${token}`.trim(), "***");
    return new ClientRequestError(`no response from the console at ${origin}: ${why}`, undefined, {
      cause,
    });
  };

  const refusalOf = (call: Call, status: number, answer: JsonObject = {}): Error =>
    listed !== undefined && answer.code === "SHARE_MISMATCH"
      ? wrongShareError(listed, typeof answer.share === "string" ? answer.share : undefined)
      : errorOf(idOfMachine(call.machine), call.subject, status, answer);

  const exchange = async (call: Call) => {
    const controller = new AbortController();
    const abort = () => controller.abort();
    const timer = setTimeout(abort, HTTP_WAIT_MAX_MS + RESPONSE_TIMEOUT_MS);
    const release = onStop(abort, call.signal);
    try {
      const response = await fetchFrom(call, {}, controller.signal);
      return { response, text: await response.text() };
    } catch (cause) {
      if (call.signal?.aborted) throw call.signal.reason;
      throw noResponse(cause, controller.signal.aborted);
    } finally {
      clearTimeout(timer);
      release();
    }
  };

  const request = async (call: Call): Promise<JsonObject> => {
    const { response, text } = await exchange({ ...call, path: pathOf(call) });
    const answer = parseAnswer(text);
    if (answer !== undefined && (response.ok || answer.code === "UNKNOWN_INSTANCE")) return answer;
    throw refusalOf(call, response.status, answer);
  };

  const sendEvent = async (call: Call, options: SendOptions = {}) => {
    requireWait(options.waitMs);
    const waitMs = options.waitMs && Math.ceil(Math.min(options.waitMs, HTTP_WAIT_MAX_MS));
    const body = { ...call.body, id: options.id, waitMs, ...bodyOptions(options) };
    // A console of release 0.11 sends no status.
    const { status = "pending" } = await request({ ...call, body });
    return { status } as never;
  };

  /**
   * Sleep between retries. An abort or `close` ends the sleep early, and the next request then throws the matching
   * error.
   */
  const pause = (delayMs: number, signal?: AbortSignal) =>
    new Promise<void>((resolve) => {
      const end = () => {
        clearTimeout(timer);
        inFlight.delete(end);
        signal?.removeEventListener("abort", end);
        resolve();
      };
      const timer = setTimeout(end, signal?.aborted ? 0 : delayMs);
      inFlight.add(end);
      signal?.addEventListener("abort", end);
    });

  /** Repeat a request that waits, through outages, until its outcome is `done`. */
  const waitFor = async (
    call: Call,
    { timeoutMs = DEFAULT_RESULT_TIMEOUT_MS, signal }: ResultOptions = {},
  ): Promise<JsonObject> => {
    requireTimeout(timeoutMs);
    const deadline = Date.now() + timeoutMs;
    for (let leftMs = timeoutMs; ; ) {
      const waitMs = Math.min(leftMs, HTTP_WAIT_MAX_MS);
      const path = `${call.path}?timeoutMs=${Math.ceil(waitMs)}`;
      const answer = await request({ ...call, path, signal }).catch((error: unknown) => {
        if (!isOutage(error) || isClosed || Date.now() >= deadline) throw error;
        return pause(Math.min(RETRY_MS, deadline - Date.now()), signal);
      });
      leftMs = answer ? leftMs - waitMs : Math.max(0, deadline - Date.now());
      if (!answer || (answer.outcome === "timeout" && leftMs > 0)) continue;
      if (answer.outcome === "done") return answer;
      throw new NoResultError(String(answer.message), {
        ...answer,
        reason: answer.outcome,
      } as unknown as NoResult);
    }
  };

  const watchConnection = (call: Call, signal: AbortSignal): WatchConnection => {
    const path = pathOf(call);
    return {
      onStop: (abort) => onStop(abort, signal),
      async open(query, headers, stop) {
        const response = await fetchFrom({ ...call, path: path + query }, headers, stop);
        if (response.ok && response.headers.get("content-type")?.startsWith(EVENT_STREAM))
          return response;
        throw refusalOf(call, response.status, parseAnswer(await response.text()));
      },
      errorOf: (failure) => refusalOf(call, 500, failure),
      async recover(cause) {
        signal.throwIfAborted();
        if (isClosed) throw noResponse(cause, true);
        const error =
          cause instanceof SagascopeError
            ? cause
            : cause && noResponse(cause, Object(cause).name === "AbortError");
        if (error && !(hasAnswered && isOutage(error))) throw error;
        // With jitter, because a console that restarts loses all of its watchers at once.
        await pause(RETRY_MS * (1 + Math.random()), signal);
      },
    };
  };

  return {
    async start(machine, subject, ...[input, options]) {
      requireOptions("start", options);
      const body = {
        input: startInputJson(machine, input),
        priority: options?.priority,
        ...bodyOptions(options),
      };
      const { alreadyKnown } = await request({ machine, subject, path: "/start", body });
      return { alreadyKnown: alreadyKnown === true } as never;
    },

    async send(machine, subject, event, options) {
      requireOptions("send", options);
      const { type, data } = eventJson(event);
      const body = { event: { ...data, type } };
      return sendEvent({ machine, subject, path: "/events", body }, options);
    },

    async cancel(machine, subject, options) {
      requireOptions("cancel", options);
      const body = cancelJson(options?.reason);
      return sendEvent({ machine, subject, path: "/cancel", body }, options);
    },

    async undo(machine, subject, options) {
      requireOptions("undo", options);
      const body = cancelJson(options?.reason);
      return sendEvent({ machine, subject, path: "/undo", body }, options);
    },

    async get(machine, subject) {
      // Not copied, because a copy would read an `output` that is masked as a whole.
      const state = await request({ machine, subject, path: "" });
      if (state.code !== undefined) return undefined;
      return Object.assign(state, "output" in state ? {} : { output: undefined }) as never;
    },

    async result(machine, subject, waiting) {
      requireOptions("result", waiting);
      return (await waitFor({ machine, subject, path: "/result" }, waiting)).output as never;
    },

    async step(machine, subject, step, waiting) {
      requireOptions("step", waiting);
      const path = `/steps/${encodeURIComponent(step)}`;
      return (await waitFor({ machine, subject, path }, waiting)).step as never;
    },

    watch: (machine, subject, watching) =>
      watchOf(watching, (signal) =>
        streamProgress(watchConnection({ machine, subject, path: "/watch" }, signal)),
      ),

    async wake(machine, subject, options) {
      requireOptions("wake", options);
      const key = options?.key;
      requireHintKey(key);
      await request({ machine, subject, path: "/wake", body: { key } });
    },

    async close() {
      isClosed = true;
      for (const abort of inFlight) abort();
    },
  };
}

function isOutage(error: unknown): boolean {
  return error instanceof ClientRequestError && OUTAGE_STATUSES.includes(error.status);
}

function pathOf({ machine, subject, path }: Call): string {
  const machineId = idOfMachine(machine);
  requireSubject(subject);
  return `/api/v1/machines/${encodeURIComponent(machineId)}/instances/${pathSegment(subject)}${path}`;
}

function checkOptions(options: HttpClientOptions): { origin: string; token: string } {
  const { url, token, databaseUrl } = Object(options) as HttpClientOptions & {
    databaseUrl?: string;
  };
  if (databaseUrl) {
    throw new InvalidConfigError(
      "databaseUrl",
      'needs the createClient of "sagascope/client/postgres"',
    );
  }
  const origin = originOf(url);
  if (origin === undefined) throw new InvalidConfigError("url", "must be the console's URL");
  if (!token) throw new InvalidConfigError("token", "is required with a url");
  return { origin, token };
}

function originOf(url: string): string | undefined {
  try {
    const { origin } = new URL(url);
    return origin === "null" ? undefined : origin;
  } catch {
    return undefined;
  }
}

/**
 * Encode a subject as a URL path segment. `.` and `..` are rejected: URLs resolve them however they are encoded, so the
 * request would address another instance.
 */
function pathSegment(subject: string): string {
  if (subject !== "." && subject !== "..") return encodeURIComponent(subject);
  throw new InvalidConfigError(
    "subject",
    `'${subject}' cannot be part of a URL; use a client with a databaseUrl`,
  );
}

function bodyOptions({ transaction, correlationId }: WriteOptions = {}): object {
  if (transaction === undefined) return { correlationId };
  throw new InvalidConfigError("transaction", "needs a client with a databaseUrl");
}

function errorOf(
  machineId: string,
  subject: string,
  status: number,
  { code, message, causeCode, share, deadLetterId, reason }: JsonObject,
): Error {
  const held = code === "FOREIGN_SUBJECT" ? readShare(share) : undefined;
  if (held !== undefined) return new ForeignSubjectError(subject, held);
  if (code === "START_ERASED") return new ErasedStartError(machineId);
  if (code === "START_CONFLICT") return new StartConflictError(machineId);
  if (code === "EVENT_REFUSED")
    return new EventRefusedError(String(message), reason as RefusalReason);
  if (code === "NO_RESULT") return startFailureOf({ machineId }, String(deadLetterId));
  if (code === "INSTANCE_DELETED") return new InstanceDeletedError(machineId);
  if (code === "UNKNOWN_MACHINE") return new UnknownMachineError(machineId);
  return new ClientRequestError(
    `the console answered ${status}${message ? `: ${message}` : ""}`,
    status,
    typeof causeCode === "string" ? { causeCode } : {},
  );
}

/** The reason why a request failed. Node's `fetch` reports only "fetch failed", and puts the real reason in `cause`. */
function reasonOf(error: unknown): string {
  const { message, code } = Object(Object(error).cause ?? error) as Error & { code?: string };
  return String(message || code || error);
}
