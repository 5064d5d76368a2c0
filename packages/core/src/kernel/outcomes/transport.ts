import { type Failure, isNamed, matches, type Signal } from "./failure.ts";

/** The connection broke or timed out, possibly after the request. */
const BROKEN_CODES: readonly RegExp[] = [
  /^(ECONN(RESET|ABORTED)|E(SOCKET)?TIMEDOUT|EPIPE|ENETRESET|ERR_STREAM_PREMATURE_CLOSE)$/, // sockets
  /^ERR_SSL_.*BAD_RECORD_MAC$/,
  /^ERR_HTTP2_(ERROR|STREAM_ERROR|SESSION_ERROR)$/,
  /^UND_ERR_(SOCKET|DESTROYED|INFO|(HEADERS|BODY)_TIMEOUT)/, // undici and fetch
  /^ERR_(CANCELED|NETWORK)$/, // axios
  /^(CONNECTION_(CLOSED|DESTROYED)|57P0[12])$/, // postgres.js, and a PostgreSQL shutdown
  /^PROTOCOL_(CONNECTION_LOST|SEQUENCE_TIMEOUT)$/, // mysql2
  /^ER_SERVER_SHUTDOWN$/, // MySQL and MariaDB
  /^ER_(SOCKET(_UNEXPECTED_CLOSE|_TIMEOUT)?|CMD_CONNECTION_CLOSED)$/, // the MariaDB connector
  /^P10(08|17)$/, // Prisma
  /^E(CONNECTION|SOCKET)$/, // Nodemailer
];

const BROKEN_NAMES: readonly RegExp[] = [
  /(Timeout|Abort|Connection)Error$/,
  /^MaxRetriesPerRequestError$/, // ioredis
  /^(SocketClosedUnexpectedly|DisconnectsClient|SocketTimeoutDuringMaintenance)Error$/, // node-redis
];

/** For errors that have neither a code nor a class. Knex and Prisma put their own text before the driver's. */
const BROKEN_MESSAGES: readonly RegExp[] = [
  /(Connection terminated( unexpectedly)?|Query read timeout)$/, // pg
  // pg's answer to the ROLLBACK that follows a lost COMMIT, which replaces the first error.
  /Client (has encountered a connection error|was closed) and is not queryable$/,
  /Can't (add new command when connection is|write) in closed state$/, // the same in mysql2
  /^(Connection is closed\.|Command timed out|Socket closed unexpectedly)$/, // ioredis and node-redis
  /^terminated$/, // fetch
  /^(network timeout at|Response timeout while)/, // node-fetch
];

/** The response was lost or unreadable, although the connection may have worked. */
const LOST_CODES: readonly RegExp[] = [
  /^(CALL_TIMEOUT|CALL_KILLS_WORKER|WORKER_STOPPING)$/, // the engine
  /^(HPE_|Z_(DATA|BUF)_ERROR|ERR__ERROR_|ZSTD_error_)/, // Node's HTTP parser, zlib, Brotli and Zstandard
  /^UND_ERR_(HEADERS_|RES_)/, // undici and fetch
  /^ERR_(BAD_RESPONSE|FR_TOO_MANY_REDIRECTS)$/, // axios
  /^PROTOCOL_(UNEXPECTED_PACKET|PACKETS_OUT_OF_ORDER)$/, // mysql2
  /^ER_ERROR_DURING_COMMIT$/, // MySQL and MariaDB
  /^EPROTOCOL$/, // Nodemailer
];

const LOST_NAMES: readonly RegExp[] = [
  /APIError$/, // without an HTTP status, it means that its SDK could not read the response
  /(Parser?|ResponseValidation)Error$/,
  /^MultiErrorReply$/, // node-redis. Redis applies the other commands of a transaction in which one fails.
];

const LOST_MESSAGES: readonly RegExp[] = [
  /^(redirect count exceeded|unexpected redirect)$/, // fetch
  /^invalid json response body at/, // node-fetch
];

/** The client has no connection. These errors do not say what became of an earlier request. */
const OFFLINE_CODE = /^(E(HOST|NET)(UNREACH|DOWN)|ENOTFOUND|CONNECT_TIMEOUT|P100[12]|P2024)$/;
const OFFLINE_NAME = /^(ClientOffline|ClientClosed|ReconnectStrategy)Error$/; // node-redis
const OFFLINE_MESSAGES: readonly RegExp[] = [
  /(timeout exceeded when trying to connect|terminated due to connection timeout|^timeout expired)$/, // pg
  /^Stream isn't writeable/, // ioredis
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
    isBroken(failure) ||
    matches(failure.code, ...LOST_CODES) ||
    isNamed(failure, ...LOST_NAMES) ||
    matches(failure.message, ...LOST_MESSAGES) ||
    failure.sqlState === "70100" || // MySQL and MariaDB interrupted the session or its statement
    matches(failure.syscall, /^(read|write)$/) ||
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

/** Whether a connection could not be made, broke or timed out. */
export function isConnectionFailure(failure: Failure): boolean {
  return (
    wasNotSent(failure) ||
    isBroken(failure) ||
    matches(failure.code, OFFLINE_CODE) ||
    isNamed(failure, OFFLINE_NAME) ||
    matches(failure.message, ...OFFLINE_MESSAGES)
  );
}

function isBroken(failure: Failure): boolean {
  return (
    matches(failure.code, ...BROKEN_CODES) ||
    isNamed(failure, ...BROKEN_NAMES) ||
    matches(failure.message, ...BROKEN_MESSAGES) ||
    matches(failure.kind, /^(ConnectionClosed|SocketTimeout)$/) || // Prisma's driver adapter
    // With a cause, such as a refused connection, the cause decides.
    (failure.code === "ERR_HTTP2_STREAM_CANCEL" && failure.cause === undefined)
  );
}

/** Whether this error is a failure to connect. */
export function wasNotSent({ code, syscall, kind, message }: Failure): boolean {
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
