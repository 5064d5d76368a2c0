import { EVENT_STREAM } from "@sagascope/core/internal";
import { z } from "zod";
import {
  accepted,
  cancelBody,
  INSTANCE_PATH,
  instanceProgress,
  instanceResult,
  instanceState,
  pending,
  refusal,
  resultQuery,
  sendBody,
  startBody,
  started,
  stepResult,
  taken,
  wakeBody,
  watchFailure,
  watchQuery,
} from "./schemas.ts";

const SHARE_REFUSALS =
  "`FOREIGN_SUBJECT`: another database owns the subject. `SHARE_MISMATCH`: the database does not hold the share in the optional header `sagascope-share`, such as 1/4.";
const WRITE_SCOPES = "Needs a token with the scope `client` or `operate`.";
const READ_SCOPES = "Needs a token with the scope `client`, `read` or `operate`.";

/** The client API as OpenAPI 3.1, made from the schemas that validate its requests. */
export function clientOpenApi(): object {
  const path = INSTANCE_PATH.replace(/\[(\w+)\]/g, "{$1}");
  const timeoutMs = {
    name: "timeoutMs",
    in: "query",
    schema: schemaOf(resultQuery.shape.timeoutMs),
  };
  return {
    openapi: "3.1.0",
    info: { title: "Sagascope client API", version: "1" },
    security: [{ token: [] }],
    components: { securitySchemes: { token: { type: "http", scheme: "bearer" } } },
    paths: {
      [path]: {
        get: read("getInstance", "Read the committed state of an instance.", instanceState),
      },
      [`${path}/start`]: {
        post: write(
          "startInstance",
          "Start an instance. Nothing happens if it exists.",
          startBody,
          {
            202: stored(started),
            ...conflict(
              "`START_CONFLICT`: the subject was started with another input. `START_ERASED`: a start with this subject and input was recently erased.",
            ),
          },
        ),
      },
      [`${path}/events`]: { post: send("sendEvent", "Send an event to an instance.", sendBody) },
      [`${path}/cancel`]: {
        post: send(
          "cancelInstance",
          "Cancel an instance: a saga compensates, and any other machine receives the event sagascope.cancel.",
          cancelBody,
        ),
      },
      [`${path}/undo`]: {
        post: send(
          "undoSaga",
          "Undo a saga: one that has completed compensates, and one that is running is cancelled.",
          cancelBody,
        ),
      },
      [`${path}/result`]: {
        get: read("getResult", "Wait until an instance has ended or is blocked.", instanceResult, [
          timeoutMs,
        ]),
      },
      [`${path}/steps/{step}`]: {
        get: read(
          "getStep",
          "Wait until a saga's step has succeeded, was skipped or is pending, or the saga can no longer succeed.",
          stepResult,
          [pathParameter("step"), timeoutMs],
        ),
      },
      [`${path}/wake`]: {
        post: write(
          "wakeInstance",
          "Make the pending calls of a saga and its children ask their lookups now. Nothing happens if the subject or key is unknown.",
          wakeBody,
        ),
      },
      [`${path}/watch`]: { get: watch() },
    },
  };
}

function watch(): object {
  const lastEventId = {
    name: "Last-Event-ID",
    in: "header",
    description: "After a lost connection: the id of the last message, to detect a deletion.",
    schema: { type: "string" },
  };
  const timeoutMs = {
    name: "timeoutMs",
    in: "query",
    schema: schemaOf(watchQuery.shape.timeoutMs),
  };
  const description =
    "Server-sent events; the schema is that of their data. A message holds the progress, and the event `failure` ends the watch. If the stream ends while the status is `active`, reconnect: each stream begins with the current progress.";
  const schema = schemaOf(z.union([instanceProgress, watchFailure]));
  return {
    operationId: "watchInstance",
    summary: "Follow an instance's progress until it has ended. Waits for its start.",
    description: READ_SCOPES,
    parameters: [...pathParameters(), lastEventId, timeoutMs],
    responses: { 200: { description, content: { [EVENT_STREAM]: { schema } } }, ...refusals({}) },
  };
}

function send(operationId: string, summary: string, body: z.ZodType): object {
  return write(operationId, summary, body, {
    200: { description: "The instance has taken it.", content: contentOf(taken) },
    202: { description: "Stored; its outcome is not known yet.", content: contentOf(pending) },
    ...conflict("`EVENT_REFUSED`: the instance has refused it; see `reason`."),
  });
}

function stored(answer: z.ZodType): object {
  return { description: "Stored; a worker will run it.", content: contentOf(answer) };
}

function conflict(codes: string): object {
  return { 409: { description: `${codes} ${SHARE_REFUSALS}`, content: contentOf(refusal) } };
}

function write(
  operationId: string,
  summary: string,
  body: z.ZodType,
  responses: object = { 202: stored(accepted) },
): object {
  return {
    operationId,
    summary,
    description: WRITE_SCOPES,
    parameters: pathParameters(),
    requestBody: { required: true, content: contentOf(body) },
    responses: {
      ...refusals({
        413: "The body is larger than 1 MiB.",
        429: "The token's rate limit is used up; see Retry-After.",
      }),
      ...responses,
    },
  };
}

function read(
  operationId: string,
  summary: string,
  answer: z.ZodType,
  parameters: readonly object[] = [],
): object {
  return {
    operationId,
    summary,
    description: READ_SCOPES,
    parameters: [...pathParameters(), ...parameters],
    responses: { 200: { description: "OK", content: contentOf(answer) }, ...refusals({}) },
  };
}

function pathParameters(): readonly object[] {
  return ["machine", "subject"].map(pathParameter);
}

function pathParameter(name: string): object {
  return { name, in: "path", required: true, schema: { type: "string" } };
}

function refusals(more: Readonly<Record<number, string>>): object {
  const all = {
    400: "The request is invalid.",
    401: "The token is missing or not valid.",
    403: "The token lacks the scope.",
    404: "`UNKNOWN_MACHINE`, or for a read `UNKNOWN_INSTANCE`.",
    409: SHARE_REFUSALS,
    503: "The database is unavailable; retry.",
    ...more,
  };
  return Object.fromEntries(
    Object.entries(all).map(([status, description]) => [
      status,
      { description, content: contentOf(refusal) },
    ]),
  );
}

function contentOf(schema: z.ZodType): object {
  return { "application/json": { schema: schemaOf(schema) } };
}

function schemaOf(schema: z.ZodType): object {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema);
  return rest;
}
