import { type ErrorOutcome, type Failure, fieldAt, matches } from "./failure.ts";

/** 5xx statuses that mean the request was not processed; 52x come from a proxy that could not reach the origin. */
const HTTP_UNPROCESSED: readonly number[] = [501, 505, 511, 521, 523, 525, 526];
/** A proxy can send 408 or 522 after forwarding, and 409 can mean that the same request is running or done. */
const HTTP_INCONCLUSIVE: readonly number[] = [408, 409, 522];
/** 303 points to the result of a processed request, and 499 reports one that was abandoned while it ran. */
const HTTP_UNDECIDED: readonly number[] = [303, 499];

/** CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE and DATA_LOSS. */
const GRPC_UNDECIDED: readonly number[] = [1, 2, 4, 13, 14, 15];
/** INVALID_ARGUMENT, NOT_FOUND, PERMISSION_DENIED, FAILED_PRECONDITION, OUT_OF_RANGE and UNAUTHENTICATED. */
const GRPC_REFUSED: readonly number[] = [3, 5, 7, 9, 11, 16];
const GRPC_NOT_SENT = /^14 UNAVAILABLE: (\w+: )?(No connection established|Name resolution failed)/;
/** gRPC itself uses these two statuses for a response that is too large, missing or unreadable. */
const GRPC_UNREADABLE =
  /^(8 RESOURCE_EXHAUSTED|12 UNIMPLEMENTED): .*(larger than|bandwidth|received)/i;

/** The connection or the server failed, possibly after the commit. */
const SQLSTATE_UNDECIDED = /^(08...|57P0[12]|40003|58...|XX...)$/;
/** A violated constraint or a refused login. A unique violation is omitted: the row may be this step's own. */
const SQLSTATE_REFUSED = /^(23(001|502|503|514)|28...|3D000|53300|57P03)$/;

/** The outcome according to the HTTP, gRPC, PostgreSQL or SMTP status that an error carries, if any. */
export function outcomeOfStatus(failure: Failure): ErrorOutcome | undefined {
  return (
    httpOutcome(failure) ?? grpcOutcome(failure) ?? sqlOutcome(failure) ?? smtpOutcome(failure)
  );
}

function httpOutcome(failure: Failure): ErrorOutcome | undefined {
  const status = [
    failure.status,
    failure.statusCode,
    fieldAt(failure, "response", "status"),
    fieldAt(failure, "response", "statusCode"),
    fieldAt(failure, "$metadata", "httpStatusCode"),
  ].find((value): value is number => typeof value === "number" && value >= 200 && value < 600);
  if (status === undefined) return undefined;
  // An error with a success status means that the body was lost or unreadable.
  if (status < 300 || HTTP_UNDECIDED.includes(status)) return "unknown";
  if (status < 400 || HTTP_INCONCLUSIVE.includes(status)) return "assumed";
  if (status < 500 || HTTP_UNPROCESSED.includes(status)) return "refused";
  // Proxies and timeout middleware send a bare 503 after they have forwarded the request.
  return status === 503 && hasRetryAfter(failure) ? "refused" : "unknown";
}

/** Only the header counts: a `retryAfterMs` may be the caller's own default. */
function hasRetryAfter(failure: Failure): boolean {
  return [failure, failure.response, failure.$response].some((holder) => {
    const headers = (fieldAt(holder, "headers") ?? {}) as Failure;
    const value =
      typeof headers.get === "function"
        ? headers.get("retry-after")
        : Object.entries(headers).find(([name]) => name.toLowerCase() === "retry-after")?.[1];
    return (value ?? "") !== "";
  });
}

/** Reads the message, `4 DEADLINE_EXCEEDED: …`, because a small numeric `code` alone could be any library's. */
function grpcOutcome({ code, message, details, metadata }: Failure): ErrorOutcome | undefined {
  const isStatus =
    typeof code === "number" && typeof details === "string" && metadata !== undefined;
  if (!isStatus && !matches(message, /^\d\d? [A-Z_]{7,}: /)) return undefined;
  const status = isStatus ? code : Number.parseInt(String(message), 10);
  if (GRPC_REFUSED.includes(status) || matches(message, GRPC_NOT_SENT))
    return isStatus ? "refused" : "assumed";
  return GRPC_UNDECIDED.includes(status) || matches(message, GRPC_UNREADABLE)
    ? "unknown"
    : "assumed";
}

function sqlOutcome({ code, severity, kind, originalCode }: Failure): ErrorOutcome | undefined {
  // pg and postgres.js set `severity`, and Prisma's driver adapter sets `kind`.
  if (severity === undefined && kind === undefined) return undefined;
  const state = originalCode ?? code;
  if (matches(state, SQLSTATE_REFUSED)) return "refused";
  return matches(state, SQLSTATE_UNDECIDED) || severity === "PANIC" ? "unknown" : undefined;
}

/** Nodemailer's errors. A 421 or a reply to `CONN` announces a shutdown, and says nothing about the message. */
function smtpOutcome({ code, command, responseCode }: Failure): ErrorOutcome | undefined {
  if (typeof command !== "string") return undefined;
  if (matches(code, /^E(ENVELOPE|AUTH)$/)) return "refused";
  if (code !== "EMESSAGE" || command !== "DATA") return undefined;
  return Number(responseCode) >= 400 && responseCode !== 421 ? "refused" : "unknown";
}
