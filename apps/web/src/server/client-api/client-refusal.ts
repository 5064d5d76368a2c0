import {
  EnvelopeCorruptError,
  EnvelopeTooLargeError,
  EventRefusedError,
  UnknownMachineError,
} from "@sagascope/core";
import { SagascopeError, StoreUnavailableError } from "@sagascope/core/errors";
import { ForeignSubjectError } from "@sagascope/core/internal/share";
import { z } from "zod";
import { AccessRefusedError, TooManyRequestsError } from "../access/errors.ts";
import { isDatabaseUnavailable } from "../database/is-database-unavailable.ts";
import type { JsonAnswer } from "../http/api-exchange.ts";
import { logError } from "../http/log.ts";
import { BodyTooLargeError, BodyTooSlowError } from "../http/read-body.ts";

const RETRY_AFTER_SECONDS = "2";

export function refuse(
  status: number,
  code: string,
  message: string,
  headers: JsonAnswer["headers"] = {},
): JsonAnswer {
  return { status, body: { code, message }, headers };
}

/** Convert an error thrown by a client API handler to a response. */
export function refusalOf(error: unknown): JsonAnswer {
  if (error instanceof z.ZodError) {
    const problems = error.issues.map(({ path, message }) =>
      [path.join("."), message].filter(Boolean).join(": "),
    );
    return refuse(400, "INVALID_REQUEST", problems.join("; "));
  }
  if (error instanceof AccessRefusedError) return refuse(403, "FORBIDDEN", error.message);
  if (error instanceof UnknownMachineError) return refuse(404, error.code, error.message);
  if (error instanceof SagascopeError && ["START_CONFLICT", "START_ERASED"].includes(error.code))
    return refuse(409, error.code, error.message);
  if (error instanceof EventRefusedError) {
    const { code, message, reason } = error;
    return { status: 409, body: { code, message, reason } };
  }
  if (error instanceof ForeignSubjectError) {
    const { code, message, owner, share } = error;
    return { status: 409, body: { code, message, owner, share } };
  }
  if (error instanceof BodyTooLargeError || error instanceof EnvelopeTooLargeError) {
    const body = { code: "TOO_LARGE", message: error.message, causeCode: "ENVELOPE_TOO_LARGE" };
    return { status: 413, body };
  }
  if (error instanceof EnvelopeCorruptError) {
    const body = { code: "INVALID_REQUEST", message: error.message, causeCode: error.code };
    return { status: 400, body };
  }
  if (error instanceof BodyTooSlowError) return refuse(408, "TOO_SLOW", error.message);
  if (error instanceof TooManyRequestsError) {
    return refuse(429, "RATE_LIMITED", error.message, {
      "retry-after": String(error.retryAfterSeconds),
    });
  }
  if (error instanceof StoreUnavailableError || isDatabaseUnavailable(error)) {
    return refuse(503, "STORE_UNAVAILABLE", "the database is unavailable", {
      "retry-after": RETRY_AFTER_SECONDS,
    });
  }
  if (error instanceof SagascopeError) return refuse(400, "INVALID_REQUEST", error.message);
  const requestId = crypto.randomUUID().slice(0, 8);
  logError("a client request failed", {
    requestId,
    cause: error instanceof Error ? error.stack : String(error),
  });
  return refuse(500, "INTERNAL", `the request failed; the console's log has it under ${requestId}`);
}
