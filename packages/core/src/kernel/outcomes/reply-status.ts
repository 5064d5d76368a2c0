import { type Failure, fieldAt, matches, type Signal } from "./failure.ts";

/** 5xx statuses with which a server declines a request that it does not support. */
const HTTP_UNSUPPORTED: readonly number[] = [501, 505];
/**
 * Sent before the idempotency key is looked up, for a cause that may have begun after an earlier request: expired
 * credentials, a revoked permission, a lock, a rate limit, or a proxy that could not reach the origin (52x).
 */
const HTTP_TRANSIENT: readonly number[] = [
  401, 403, 407, 421, 423, 425, 429, 511, 521, 523, 525, 526,
];
/** A proxy can send 408 or 522 after forwarding, and 409 can mean that the same request is running or done. */
const HTTP_DOUBTFUL: readonly number[] = [408, 409, 522];
/** 303 points to the result of a processed request, and 499 reports one that was abandoned while it ran. */
const HTTP_UNDECIDED: readonly number[] = [303, 499];
/** A rate limit, a timeout, or a proxy whose server is down. */
const HTTP_UNAVAILABLE: readonly number[] = [408, 429, 502, 503, 504, 521, 522, 523, 524];

/** CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE and DATA_LOSS. */
const GRPC_UNDECIDED: readonly number[] = [1, 2, 4, 13, 14, 15];
/** INVALID_ARGUMENT, NOT_FOUND, FAILED_PRECONDITION and OUT_OF_RANGE. */
const GRPC_REFUSED: readonly number[] = [3, 5, 9, 11];
/** PERMISSION_DENIED and UNAUTHENTICATED. */
const GRPC_DENIED: readonly number[] = [7, 16];
/** DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED and UNAVAILABLE. */
const GRPC_UNAVAILABLE: readonly number[] = [4, 8, 14];
const GRPC_NOT_SENT = /^14 UNAVAILABLE: (\w+: )?(No connection established|Name resolution failed)/;
/** gRPC itself uses these two statuses for a response that is too large, missing or unreadable. */
const GRPC_UNREADABLE =
  /^(8 RESOURCE_EXHAUSTED|12 UNIMPLEMENTED): .*(larger than|bandwidth|received)/i;

/** The connection or the server failed, possibly after the commit. */
const SQLSTATE_UNDECIDED = /^(08...|57P0[12]|40003|58...|XX...)$/;
/** A duplicate, which may be this step's own row, or a passing condition such as a deadlock, a timeout or a refused login. */
const SQLSTATE_DOUBTFUL = /^(23505|23P01|42(P0[467]|701|710|723)|(25|28|40|53|55)...|57014|57P03)$/;
/** The server is unreachable, shutting down, starting up or out of connections. 08P01 is a malformed request. */
const SQLSTATE_UNAVAILABLE = /^(080..|57P0[123]|53300)$/;
/** Redis is loading its data after a restart, or is failing over. */
const REDIS_UNAVAILABLE = /^(LOADING|READONLY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN) /;

/** The outcome according to the HTTP, gRPC, PostgreSQL or SMTP status that an error carries, if any. */
export function outcomeOfStatus(failure: Failure): Signal | undefined {
  return (
    httpOutcome(failure) ?? grpcOutcome(failure) ?? sqlOutcome(failure) ?? smtpOutcome(failure)
  );
}

/** Whether the HTTP, gRPC, PostgreSQL, Redis or SMTP reply that an error carries says that its server is unavailable. */
export function isUnavailableReply(failure: Failure): boolean {
  const grpc = grpcStatusIn(failure);
  if (grpc !== undefined)
    return GRPC_UNAVAILABLE.includes(grpc.status) && !matches(grpc.message, GRPC_UNREADABLE);
  return (
    HTTP_UNAVAILABLE.includes(httpStatusIn(failure) ?? 0) ||
    matches(failure.originalCode ?? failure.code, SQLSTATE_UNAVAILABLE) ||
    matches(failure.message, REDIS_UNAVAILABLE) ||
    (typeof failure.command === "string" && failure.responseCode === 421)
  );
}

/** Whether a gRPC client failed to connect. */
export function isUnsentGrpcCall(failure: Failure): boolean {
  return matches(grpcStatusIn(failure)?.message, GRPC_NOT_SENT);
}

/** The HTTP status that a response or a client's error carries, if any. */
export function httpStatusIn(failure: Failure): number | undefined {
  return [
    failure.status,
    failure.statusCode,
    fieldAt(failure, "response", "status"),
    fieldAt(failure, "response", "statusCode"),
    fieldAt(failure, "$metadata", "httpStatusCode"),
  ].find((value): value is number => typeof value === "number" && value >= 200 && value < 600);
}

function httpOutcome(failure: Failure): Signal | undefined {
  const status = httpStatusIn(failure);
  if (status === undefined) return undefined;
  // An error with a success status means that the body was lost or unreadable.
  if (status < 300 || HTTP_UNDECIDED.includes(status)) return "unknown";
  if (status < 400 || HTTP_DOUBTFUL.includes(status)) return "doubtful";
  if (HTTP_TRANSIENT.includes(status)) return "inconclusive";
  if (status < 500 || HTTP_UNSUPPORTED.includes(status))
    return hasRetryAfter(failure) ? "inconclusive" : "refused";
  // Proxies and timeout middleware send a bare 503 after they have forwarded the request.
  return status === 503 && hasRetryAfter(failure) ? "inconclusive" : "unknown";
}

/** Only the header counts: a `retryAfterMs` may be the caller's own default. */
function hasRetryAfter(failure: Failure): boolean {
  return retryAfterHeaderIn(failure) !== undefined;
}

/** The `Retry-After` header of a response, or of the response in a client's error. */
export function retryAfterHeaderIn(failure: Failure): unknown {
  return [failure, failure.response, failure.$response]
    .map((holder): unknown => {
      const headers = (fieldAt(holder, "headers") ?? {}) as Failure;
      return typeof headers.get === "function"
        ? headers.get("retry-after")
        : Object.entries(headers).find(([name]) => name.toLowerCase() === "retry-after")?.[1];
    })
    .find((value) => (value ?? "") !== "");
}

/** Reads the message, `4 DEADLINE_EXCEEDED: …`, because a small numeric `code` alone could be any library's. */
function grpcStatusIn(
  failure: Failure,
): { readonly status: number; readonly message: string; readonly isStatus: boolean } | undefined {
  const { code, details, metadata, path } = failure;
  // grpc-js sets `metadata`. nice-grpc sets the method's `path`, and begins its message with that instead of the code.
  const isStatus =
    typeof code === "number" && typeof details === "string" && (metadata ?? path) !== undefined;
  const message = (typeof failure.message === "string" ? failure.message : "").replace(
    /^\/\S+(?= )/,
    isStatus ? String(code) : "",
  );
  if (!isStatus && !matches(message, /^\d\d? [A-Z_]{7,}: /)) return undefined;
  return { status: isStatus ? code : Number.parseInt(message, 10), message, isStatus };
}

function grpcOutcome(failure: Failure): Signal | undefined {
  const grpc = grpcStatusIn(failure);
  if (grpc === undefined) return undefined;
  const { status, message, isStatus } = grpc;
  if (GRPC_REFUSED.includes(status)) return isStatus ? "refused" : "assumed";
  if (GRPC_DENIED.includes(status) || matches(message, GRPC_NOT_SENT))
    return isStatus ? "inconclusive" : "doubtful";
  return GRPC_UNDECIDED.includes(status) || matches(message, GRPC_UNREADABLE)
    ? "unknown"
    : "doubtful";
}

/** A rollback is never a refusal, because a step often writes to its database after the request that had the effect. */
function sqlOutcome({ code, severity, kind, originalCode }: Failure): Signal | undefined {
  // pg and postgres.js set `severity`, and Prisma's driver adapter sets `kind`.
  if (severity === undefined && kind === undefined) return undefined;
  const state = originalCode ?? code;
  if (matches(state, SQLSTATE_UNDECIDED) || severity === "PANIC") return "unknown";
  return matches(state, SQLSTATE_DOUBTFUL) ? "doubtful" : undefined;
}

/** Nodemailer's errors. A 421 or a reply to `CONN` announces a shutdown, and says nothing about the message. */
function smtpOutcome({ code, command, responseCode }: Failure): Signal | undefined {
  if (typeof command !== "string") return undefined;
  if (code === "EAUTH") return "inconclusive";
  const refusal = Number(responseCode) < 500 ? "inconclusive" : "refused";
  if (code === "EENVELOPE") return refusal;
  if (code !== "EMESSAGE" || command !== "DATA") return undefined;
  return Number(responseCode) >= 400 && responseCode !== 421 ? refusal : "unknown";
}
