import { InvalidConfigError } from "../kernel/errors.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { MachineRef } from "../projects/machine-types.ts";
import type { Client, ResultOptions, WriteOptions } from "./client.ts";
import { ClientRequestError, type NoResult, NoResultError, UnknownMachineError } from "./errors.ts";
import {
  cancelJson,
  DEFAULT_RESULT_TIMEOUT_MS,
  eventJson,
  idOfMachine,
  inputJson,
  requireSubject,
  requireTimeout,
} from "./requests.ts";

/** The longest wait of one HTTP request for a result: below the idle timeouts of common proxies. */
export const HTTP_WAIT_MAX_MS = 25_000;
/** Time for the console to answer, besides a wait that was asked for. */
const ANSWER_MS = 30_000;

/** Where the console is, and an API token with the scopes that the operations need. */
export interface HttpClientOptions {
  readonly url: string;
  readonly token: string;
}

interface Call {
  readonly machine: MachineRef;
  readonly subject: string;
  readonly path: string;
  readonly body?: object;
  readonly signal?: AbortSignal | undefined;
}

/** A {@link Client} that calls the console's HTTP API. What it reads is redacted, and is plain JSON. */
export function createHttpClient({ url, token }: HttpClientOptions): Client {
  if (!URL.canParse(url)) throw new InvalidConfigError("url", "must be the console's URL");
  if (!token) throw new InvalidConfigError("token", "is required with a url");
  const closed = new AbortController();

  const request = async ({ machine, subject, path, body, signal }: Call): Promise<JsonObject> => {
    const machineId = idOfMachine(machine);
    requireSubject(subject);
    const instance = `${encodeURIComponent(machineId)}/instances/${pathSegment(subject)}`;
    const limit = AbortSignal.timeout(HTTP_WAIT_MAX_MS + ANSWER_MS);
    const response = await fetch(new URL(`/api/v1/machines/${instance}${path}`, url), {
      method: body === undefined ? "GET" : "POST",
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
      body: body === undefined ? null : JSON.stringify(body),
      signal: AbortSignal.any([closed.signal, limit, ...(signal === undefined ? [] : [signal])]),
      redirect: "error",
    }).catch((cause: unknown) => {
      signal?.throwIfAborted();
      throw new ClientRequestError(
        `no answer from the console at ${new URL(url).origin}`,
        undefined,
        { cause },
      );
    });
    const answer = (await response.json().catch(() => undefined)) as JsonObject | undefined;
    if (answer !== undefined && (response.ok || answer.code === "UNKNOWN_INSTANCE")) return answer;
    throw errorOf(machineId, response.status, answer ?? {});
  };

  const waitOnce = (machine: MachineRef, subject: string, waitMs: number, signal?: AbortSignal) =>
    request({ machine, subject, path: `/result?timeoutMs=${Math.ceil(waitMs)}`, signal });

  return {
    async start(machine, subject, ...[input, options]) {
      const body = { input: inputJson(input), ...bodyOptions(options) };
      await request({ machine, subject, path: "/start", body });
    },

    async send(machine, subject, event, options) {
      const { type, data } = eventJson(event);
      const body = { event: { ...data, type }, id: options?.id, ...bodyOptions(options) };
      await request({ machine, subject, path: "/events", body });
    },

    async cancel(machine, subject, options) {
      const body = { ...cancelJson(options?.reason), id: options?.id, ...bodyOptions(options) };
      await request({ machine, subject, path: "/cancel", body });
    },

    async get(machine, subject) {
      const { code, status, value, context, output } = await request({
        machine,
        subject,
        path: "",
      });
      return code === undefined ? ({ status, value, context, output } as never) : undefined;
    },

    async result(
      machine,
      subject,
      { timeoutMs = DEFAULT_RESULT_TIMEOUT_MS, signal }: ResultOptions = {},
    ) {
      requireTimeout(timeoutMs);
      const endsAtMs = performance.now() + timeoutMs;
      for (;;) {
        const leftMs = Math.max(0, endsAtMs - performance.now());
        const answer = await waitOnce(machine, subject, Math.min(leftMs, HTTP_WAIT_MAX_MS), signal);
        if (answer.outcome === "done") return answer.output as never;
        if (answer.outcome === "timeout" && leftMs > HTTP_WAIT_MAX_MS) continue;
        throw new NoResultError(String(answer.message), {
          ...answer,
          reason: answer.outcome,
        } as unknown as NoResult);
      }
    },

    close: async () => closed.abort(),
  };
}

/** URLs resolve `.` and `..` however they are encoded, so such a subject would name another instance. */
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

function errorOf(machineId: string, status: number, { code, message }: JsonObject): Error {
  if (code === "UNKNOWN_MACHINE") return new UnknownMachineError(machineId);
  return new ClientRequestError(
    `the console answered ${status}${message ? `: ${message}` : ""}`,
    status,
  );
}
