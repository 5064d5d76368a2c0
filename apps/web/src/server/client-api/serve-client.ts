import { type Client, NoResultError, type ResultOptions, type SendResult } from "@sagascope/core";
import { InvalidConfigError } from "@sagascope/core/errors";
import {
  clientOn,
  findRequestTraceparent,
  fromPgPrepared,
  REQUEST_TRACE,
  SERVED_REQUEST,
  type ServedRequest,
  type TokenGrant,
} from "@sagascope/core/internal";
import { parseExact } from "@sagascope/core/internal/json-text";
import type { z } from "zod";
import { admitToken } from "../access/admit.ts";
import { database } from "../database/database.ts";
import { env } from "../env.ts";
import { type ApiRequest, type JsonAnswer, queryOf, responseOf } from "../http/api-exchange.ts";
import { readBody } from "../http/read-body.ts";
import { EVENT_BYTES_MAX } from "../ingest/check-envelopes.ts";
import { countIngestRequest } from "../limits/limits.ts";
import { type AuditedRequest, auditedWrite } from "./audited-write.ts";
import { checkShare } from "./check-share.ts";
import { refusalOf, refuse } from "./client-refusal.ts";
import { type InstanceReader, readerFor } from "./instance-reader.ts";
import { processClients } from "./process-client.ts";
import {
  cancelBody,
  INSTANCE_PATH,
  resultQuery,
  sendBody,
  startBody,
  wakeBody,
} from "./schemas.ts";
import { streamProgress, WATCH_PATH } from "./stream-progress.ts";

/** The decoded path parameters of the client API. */
interface InstanceName {
  readonly machine: string;
  readonly subject: string;
  /** Only in the path of a step. */
  readonly step?: string | undefined;
}

/** What Next passes to a route of the client API. */
export interface InstanceParams {
  readonly params: Promise<InstanceName>;
}

type Answer<Result = JsonAnswer> = (request: ApiRequest, name: InstanceName) => Promise<Result>;
type Serve = (request: Request, params: InstanceParams["params"]) => Promise<Response>;

interface Operation extends InstanceName {
  readonly request: ApiRequest;
  readonly token: TokenGrant;
}

interface ClientWrite<Result> extends AuditedRequest {
  readonly run: (client: Client) => Promise<Result>;
}

const ACCEPTED: JsonAnswer = { status: 202, body: { accepted: true } };

/** `POST …/start` */
export const answerStart: Answer = operation("/start", async (call) => {
  const { input, reason, ...options } = await bodyOf(call, startBody);
  const { alreadyKnown } = await write(call, {
    action: "start",
    reason,
    run: (client) => client.start(call.machine, call.subject, input, traced(call, options)),
  });
  return { status: 202, body: { accepted: true, alreadyKnown } };
});

/** `POST …/events` */
export const answerSend: Answer = operation("/events", async (call) => {
  const { event, reason, ...options } = await bodyOf(call, sendBody);
  const sending = withServedRequest(call, { action: "send", reason, event: event.type }, options);
  const { display } = processClients(database().pool);
  return answerOf(await display.send(call.machine, call.subject, event, sending));
});

const cancelOrUndo = (action: "cancel" | "undo"): Answer =>
  operation(`/${action}`, async (call) => {
    const options = await bodyOf(call, cancelBody);
    const served = withServedRequest(call, { action, reason: options.reason }, options);
    const { display } = processClients(database().pool);
    return answerOf(await display[action](call.machine, call.subject, served));
  });

/** `POST …/cancel` */
export const answerCancel: Answer = cancelOrUndo("cancel");

/** `POST …/undo` */
export const answerUndo: Answer = cancelOrUndo("undo");

/** `POST …/wake` */
export const answerWake: Answer = operation("/wake", async (call) => {
  const { key, reason } = await bodyOf(call, wakeBody);
  // Not in the audit entry's transaction, which would hold the locks of several calls and could deadlock with a worker.
  await processClients(database().pool).display.wake(call.machine, call.subject, { key });
  await write(call, { action: "wake", reason, run: async () => {} });
  return ACCEPTED;
});

/** `GET …`: read an instance's current state. */
export const answerGet: Answer = operation("", async ({ token, machine, subject }) => {
  const { client, data, ledger } = await readerFor(token, machine);
  const state = await client.get(machine, subject);
  if (state === undefined)
    return refuse(404, "UNKNOWN_INSTANCE", `${machine} has no instance for this subject`);
  const { status, shownStatus, retries, step, value, context, output } = state;
  return ok({
    status,
    shownStatus,
    retries,
    step,
    value,
    ...(await data({ context, output })),
    ledger: await ledger(state),
  });
});

/** `GET …/result` */
export const answerResult: Answer = operation("/result", (call) =>
  answerWait(call, async ({ client, data }, waiting) =>
    data({ output: await client.result(call.machine, call.subject, waiting) }),
  ),
);

/** `GET …/steps/{step}` */
export const answerStep: Answer = operation("/steps/[step]", ({ step = "", ...call }) =>
  answerWait(call, async (reader, waiting) =>
    reader.step(step, await reader.client.step(call.machine, call.subject, step, waiting)),
  ),
);

/** `GET …/watch`. Only Next.js serves it, because its response is a stream. */
const answerWatch: Answer<Response | JsonAnswer> = operation(WATCH_PATH, streamProgress);

// The handlers above, adapted for the Next.js routes in `app/api/v1`.
export const serveStart: Serve = forNext(answerStart);
export const serveSend: Serve = forNext(answerSend);
export const serveCancel: Serve = forNext(answerCancel);
export const serveUndo: Serve = forNext(answerUndo);
export const serveGet: Serve = forNext(answerGet);
export const serveResult: Serve = forNext(answerResult);
export const serveStep: Serve = forNext(answerStep);
export const serveWake: Serve = forNext(answerWake);
export const serveWatch: Serve = forNext(answerWatch);

/**
 * Adapt a handler to a Next.js route. The parameters are passed on unchanged: Next.js has already decoded them, and
 * decoding again would corrupt a subject with a percent sign.
 */
function forNext(answer: Answer<Response | JsonAnswer>): Serve {
  return async (request, params) => {
    const result = await answer(request, await params);
    return result instanceof Response ? result : responseOf(result);
  };
}

/** A token with the `operate` scope acts for an operator. A service's `client` token skips the cost of auditing. */
function isAudited({ token }: Operation): boolean {
  return token.scopes.includes("operate");
}

/** Run a write that does not wait for a worker's answer, and audit it if the token requires that. */
function write<Result>(call: Operation, { run, ...audited }: ClientWrite<Result>): Promise<Result> {
  const { pool } = database();
  if (!isAudited(call)) return run(processClients(pool).display);
  // Use a client on the transaction, because the process's shared client would need a second connection while this
  // one is held. The subscription is a stub, because writes never subscribe.
  return auditedWrite(pool, call, audited, (sql) =>
    run(clientOn(sql, async () => ({ close: async () => {} }))),
  );
}

/** The options of a `send` or `cancel`, whose audit entry must commit before it waits for its answer. */
function withServedRequest<Options extends object>(
  call: Operation,
  audited: AuditedRequest,
  options: Options,
): Options {
  const request: ServedRequest = {
    // A getter, because the request creates its signal on demand, at a cost.
    get signal() {
      return call.request.signal;
    },
    inTransaction: isAudited(call)
      ? (publish) => auditedWrite(database().pool, call, audited, publish)
      : undefined,
  };
  return traced(call, { ...options, [SERVED_REQUEST]: request });
}

function answerOf({ status }: SendResult): JsonAnswer {
  return { status: status === "taken" ? 200 : 202, body: { accepted: true, status } };
}

/** Add the request's trace to the options of a write. */
function traced<Options extends object>({ request }: Operation, options: Options): Options {
  return { ...options, [REQUEST_TRACE]: findRequestTraceparent(request.headers) };
}

/** Answer a request that waits. A wait that ends without a result gets a normal response, not an HTTP error. */
async function answerWait(
  { request, token, machine }: Operation,
  wait: (reader: InstanceReader, waiting: ResultOptions) => Promise<object>,
): Promise<JsonAnswer> {
  const { timeoutMs } = resultQuery.parse(Object.fromEntries(queryOf(request)));
  const reader = await readerFor(token, machine);
  try {
    return ok({ outcome: "done", ...(await wait(reader, { timeoutMs, signal: request.signal })) });
  } catch (error) {
    if (request.signal.aborted) return refuse(499, "ABORTED", "the client closed the request");
    if (!(error instanceof NoResultError)) throw error;
    const { reason: outcome, states, deadLetterId, failure, remainingSteps } = error;
    const message = await reader.errorText(error.message);
    const shown = failure && (await reader.failure(failure));
    return ok({ outcome, message, states, deadLetterId, ...shown, remainingSteps });
  }
}

function ok(body: object): JsonAnswer {
  return { status: 200, body };
}

function operation<Result = JsonAnswer>(
  suffix: string,
  run: (call: Operation) => Promise<Result>,
): Answer<Result | JsonAnswer> {
  return async (request, { machine, subject, step }) => {
    try {
      const { pool } = database();
      const sql = fromPgPrepared(pool);
      const entry = await admitToken(INSTANCE_PATH + suffix, sql, request.headers, { machine });
      if (entry.kind === "refused") {
        return entry.status === 401
          ? refuse(401, "UNAUTHORIZED", entry.message, {
              "www-authenticate": 'Bearer realm="sagascope"',
            })
          : refuse(403, "FORBIDDEN", entry.message);
      }
      const mismatch = await checkShare(pool, request.headers);
      if (mismatch !== undefined) return mismatch;
      return await run({
        request,
        machine,
        subject,
        step,
        token: entry,
      });
    } catch (error) {
      return refusalOf(error);
    }
  };
}

/** Count a write request against the token's ingest rate limit, then parse its body. */
async function bodyOf<Schema extends z.ZodType>(
  { request, token }: Operation,
  schema: Schema,
): Promise<z.infer<Schema>> {
  await countIngestRequest(database().pool, token.id, env().SAGASCOPE_INGEST_PER_MINUTE);
  return schema.parse(parseBody(await readBody(request, EVENT_BYTES_MAX)));
}

function parseBody(bytes: Uint8Array): unknown {
  try {
    return parseExact(new TextDecoder("utf-8", { fatal: true }).decode(bytes) || "{}");
  } catch (cause) {
    throw new InvalidConfigError("the body", "must be JSON in UTF-8", { cause });
  }
}
