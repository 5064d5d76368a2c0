import {
  answerCancel,
  answerGet,
  answerResult,
  answerSend,
  answerStart,
  answerStep,
  answerUndo,
  answerWake,
} from "../client-api/serve-client.ts";
import type { ApiRequest, JsonAnswer } from "../http/api-exchange.ts";
import { answerEvents } from "../ingest/serve-events.ts";

/** Handles a request. The returned promise never rejects. */
export type DirectHandler = (request: ApiRequest) => Promise<JsonAnswer>;

const SEGMENT = String.raw`([^/\\?#]+)`;
const EVENTS = new RegExp(String.raw`^/api/events/${SEGMENT}(?:\?|$)`);
const INSTANCE = new RegExp(
  String.raw`^/api/v1/machines/${SEGMENT}/instances/${SEGMENT}(?:(/start|/events|/cancel|/undo|/result|/wake)|/steps/${SEGMENT})?(?:\?|$)`,
);

const INSTANCE_HANDLERS = new Map([
  ["GET", answerGet],
  ["POST/start", answerStart],
  ["POST/events", answerSend],
  ["POST/cancel", answerCancel],
  ["POST/undo", answerUndo],
  ["GET/result", answerResult],
  ["GET/steps", answerStep],
  ["POST/wake", answerWake],
]);

/**
 * Find the handler for a request to the event endpoint or the client API. Returns undefined for anything unusual
 * (another method, a trailing slash, a dot segment, a malformed escape). Next.js then handles the request, since each
 * endpoint also has a route in `app/api`.
 */
export function findDirectHandler(method: string, url: string): DirectHandler | undefined {
  const [topic] = segmentsOf(EVENTS, url);
  if (topic !== undefined) {
    return method === "POST" ? (request) => answerEvents(request, topic) : undefined;
  }
  const [machine, subject, action, step] = segmentsOf(INSTANCE, url);
  const answer = INSTANCE_HANDLERS.get(method + (step ? "/steps" : action));
  if (machine === undefined || subject === undefined || answer === undefined) return undefined;
  return (request) => answer(request, { machine, subject, step });
}

function segmentsOf(pattern: RegExp, url: string): readonly string[] {
  try {
    const [, ...encoded] = pattern.exec(url) ?? [];
    const segments = encoded.map((segment) => decodeURIComponent(segment ?? ""));
    return segments.some((segment) => segment === "." || segment === "..") ? [] : segments;
  } catch {
    return [];
  }
}
