import { type Failure, isNamed, matches, type Signal } from "./failure.ts";

const LOST_CODES: readonly RegExp[] = [
  /^(CALL_TIMEOUT|CALL_KILLS_WORKER|WORKER_STOPPING)$/, // the engine
  /^(ECONN(RESET|ABORTED)|E(SOCKET)?TIMEDOUT|EPIPE|ENETRESET|ERR_STREAM_PREMATURE_CLOSE)$/, // sockets
  /^ERR_SSL_.*BAD_RECORD_MAC$/,
  /^ERR_HTTP2_(ERROR|STREAM_ERROR|SESSION_ERROR)$/,
  /^(HPE_|Z_(DATA|BUF)_ERROR|ERR__ERROR_|ZSTD_error_)/, // Node's HTTP parser, zlib, Brotli and Zstandard
  /^UND_ERR_(SOCKET|DESTROYED|INFO|HEADERS_|BODY_TIMEOUT|RES_)/, // undici and fetch
  /^ERR_(CANCELED|BAD_RESPONSE|NETWORK|FR_TOO_MANY_REDIRECTS)$/, // axios
  /^(CONNECTION_(CLOSED|DESTROYED)|57P0[12])$/, // postgres.js, and a PostgreSQL shutdown
  /^PROTOCOL_(CONNECTION_LOST|SEQUENCE_TIMEOUT|UNEXPECTED_PACKET|PACKETS_OUT_OF_ORDER)$/, // mysql2
  /^ER_(SERVER_SHUTDOWN|ERROR_DURING_COMMIT)$/, // MySQL and MariaDB
  /^ER_(SOCKET(_UNEXPECTED_CLOSE|_TIMEOUT)?|CMD_CONNECTION_CLOSED)$/, // the MariaDB connector
  /^P10(08|17)$/, // Prisma
  /^E(CONNECTION|SOCKET|PROTOCOL)$/, // Nodemailer
];

const LOST_NAMES: readonly RegExp[] = [
  // An `APIError` without an HTTP status means that its SDK could not read the response.
  /(Timeout|Abort|Connection|API)Error$/,
  /(Parser?|ResponseValidation)Error$/,
  /^MaxRetriesPerRequestError$/, // ioredis
  // node-redis. Redis applies the other commands of a transaction in which one fails.
  /^((SocketClosedUnexpectedly|DisconnectsClient|SocketTimeoutDuringMaintenance)Error|MultiErrorReply)$/,
];

/** For errors that have neither a code nor a class. Knex and Prisma put their own text before the driver's. */
const LOST_MESSAGES: readonly RegExp[] = [
  /(Connection terminated( unexpectedly)?|Query read timeout)$/, // pg
  // pg's answer to the ROLLBACK that follows a lost COMMIT, which replaces the first error.
  /Client (has encountered a connection error|was closed) and is not queryable$/,
  /Can't (add new command when connection is|write) in closed state$/, // the same in mysql2
  /^(Connection is closed\.|Command timed out|Socket closed unexpectedly)$/, // ioredis and node-redis
  /^(terminated|redirect count exceeded|unexpected redirect)$/, // fetch
  /^(invalid json response body at|network timeout at|Response timeout while)/, // node-fetch
];

const NOT_SENT_CODES: readonly RegExp[] = [
  /^(ECONNREFUSED|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/,
  /^(CERT_HAS_EXPIRED|ERR_TLS_CERT_ALTNAME_INVALID|UNABLE_TO_VERIFY_LEAF_SIGNATURE|\w*SELF_SIGNED_CERT\w*)$/,
];

/**
 * The outcome of an error without a status: unknown if the response was lost or unreadable, inconclusive if this request was not sent.
 *
 * @param isOfRequest - whether the error is known to concern the call's request. Otherwise a failure to connect may be
 * that of the step's database, after the request.
 */
export function outcomeOfTransport(failure: Failure, isOfRequest: boolean): Signal | undefined {
  if (wasNotSent(failure)) return isOfRequest ? "inconclusive" : "doubtful";
  const isLost =
    matches(failure.code, ...LOST_CODES) ||
    isNamed(failure, ...LOST_NAMES) ||
    matches(failure.message, ...LOST_MESSAGES) ||
    failure.sqlState === "70100" || // MySQL and MariaDB interrupted the session or its statement
    matches(failure.syscall, /^(read|write)$/) ||
    matches(failure.kind, /^(ConnectionClosed|SocketTimeout)$/) || // Prisma's driver adapter
    // With a cause, such as a refused connection, the cause decides.
    (failure.code === "ERR_HTTP2_STREAM_CANCEL" && failure.cause === undefined) ||
    isValidationError(failure);
  return isLost ? "unknown" : undefined;
}

/** Whether an HTTP or SMTP client made this error. gRPC has a status instead, and `node:http` passes on the socket's own error. */
export function isFromRequestClient(failure: Failure): boolean {
  return (
    (failure.name === "TypeError" && failure.message === "fetch failed") ||
    isNamed(failure, /^(Fetch|Gaxios)Error$/) || // node-fetch, ofetch and Google's SDKs
    failure.isAxiosError === true ||
    (failure.name === "RequestError" && "timings" in failure) || // got
    Object.hasOwn(failure, "response") || // SuperAgent
    failure.$metadata !== undefined || // the AWS SDK
    matches(failure.code, /^(UND_ERR|ERR_HTTP2)_/) ||
    failure.command === "CONN" // Nodemailer
  );
}

function wasNotSent({ code, syscall, kind, message }: Failure): boolean {
  return (
    matches(code, ...NOT_SENT_CODES) ||
    matches(syscall, /^(connect|getaddrinfo)$/) ||
    (code === "ERR_HTTP2_STREAM_ERROR" && matches(message, /NGHTTP2_REFUSED_STREAM$/)) ||
    kind === "DatabaseNotReachable"
  );
}

/** A schema library's error does not say whether it rejected the step's input or the response. */
function isValidationError(failure: Failure): boolean {
  const isYup = failure.name === "ValidationError" && Array.isArray(failure.inner);
  return (
    isNamed(failure, /^(\$?Zod|Vali)Error$/) ||
    failure.isJoi === true ||
    failure.ajv === true ||
    isYup
  );
}
