import querystring from "node:querystring";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { isMisread } from "../broker-server.ts";
import { BrokerAddressMissingError, BrokerDeniedError, BrokerUnavailableError } from "../errors.ts";
import { vhostOf } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";

/** RabbitMQ's management port, by convention, is its AMQP port plus this. */
const MANAGEMENT_OFFSET = 10_000;
const PORT_MAX = 65_535;
/** After a failure the API is left alone, because it may not exist, and logs each refused login. */
const PAUSE_MS = 60_000;
const REALM = 'realm="RabbitMQ Management"';
const LIST_TIMEOUT_MS = 20_000;

/** Reads one virtual host through the management API. Methods throw the common broker errors, with a `managementProblem` that names no credential. */
export interface RabbitManagement {
  list(kind: "queues" | "exchanges" | "bindings", columns: string): Promise<readonly unknown[]>;
  /** @throws {BrokerAddressMissingError} if the API knows no such queue */
  getQueue(name: string): Promise<unknown>;
}

/** @throws {InvalidConfigError} unless the option `management` is absent, false or an HTTP URL */
export function checkManagement(given: unknown): void {
  if (given === undefined || given === false) return;
  const isUrl = typeof given === "string" && /^https?:\/\//.test(given) && URL.canParse(given);
  if (isUrl && !isMisread(new URL(given))) return;
  throw new InvalidConfigError("management", "must be a URL such as http://127.0.0.1:15672");
}

/**
 * Where the management API is, and how to log in: as `given` says, or else as the AMQP URL implies. Undefined if that
 * implies no valid address.
 */
export function managementOf(
  url: string,
  given: string | undefined,
): { readonly base: string; readonly authorization: string } | undefined {
  const amqp = new URL(url);
  const isSecure = amqp.protocol === "amqps:";
  const port = Number(amqp.port || (isSecure ? 5_671 : 5_672)) + MANAGEMENT_OFFSET;
  if (given === undefined && (port > PORT_MAX || amqp.hostname === "" || isMisread(amqp)))
    return undefined;
  const http = new URL(given ?? `${isSecure ? "https" : "http"}://${amqp.hostname}:${port}`);
  const account = [http, amqp].find(({ username, password }) => username || password);
  const login = account
    ? querystring.unescape(`${account.username}:${account.password}`)
    : "guest:guest";
  return {
    base: http.origin + http.pathname.replace(/(\/api)?\/?$/, ""),
    authorization: `Basic ${Buffer.from(login).toString("base64")}`,
  };
}

/**
 * Whether the response to a request without credentials comes from RabbitMQ. Another program may listen at an address that
 * was only guessed, and must not get the broker's password.
 */
export async function asksForRabbitLogin({ body, headers }: Response): Promise<boolean> {
  await body?.cancel();
  return headers.get("www-authenticate")?.includes(REALM) ?? false;
}

export function rabbitManagement(
  options: {
    readonly url: string;
    readonly management?: string | false;
    readonly timeoutMs: number;
  },
  closed: AbortSignal,
): RabbitManagement {
  const { url, management, timeoutMs } = options;
  const api = management === false ? undefined : managementOf(url, management);
  const vhost = encodeURIComponent(vhostOf(url));
  let isKnown = management !== undefined;
  let failure: { readonly error: Error; readonly atMs: number } | undefined;

  const fail = (
    problem: string,
    Kind: typeof BrokerDeniedError | typeof BrokerUnavailableError = BrokerUnavailableError,
  ): never => {
    const managementProblem = `the management API ${api ? `at ${api.base} ` : ""}${problem}`;
    const error = Object.assign(new Kind(NAME, managementProblem), { managementProblem });
    failure = { error, atMs: performance.now() };
    throw error;
  };
  const request = (path: string, withinMs: number, authorization?: string): Promise<Response> =>
    fetch(`${api?.base}/api/${path}`, {
      headers: authorization === undefined ? {} : { authorization },
      redirect: "manual",
      signal: AbortSignal.any([closed, AbortSignal.timeout(withinMs)]),
    }).catch((error) => fail(`cannot be reached (${error.cause?.code ?? error.name})`));
  /** Undefined if the API answers with 404. */
  const get = async (path: string, withinMs: number): Promise<unknown> => {
    if (failure !== undefined && performance.now() - failure.atMs < PAUSE_MS) throw failure.error;
    if (api === undefined) return fail("is not configured");
    isKnown ||= await asksForRabbitLogin(await request("whoami", timeoutMs));
    if (!isKnown) return fail("does not ask for RabbitMQ's login");
    const response = await request(path, withinMs, api.authorization);
    const body: unknown = await response.json().catch(() => undefined);
    if (response.status === 401 || response.status === 403)
      fail("refuses the account, which needs the tag 'management'", BrokerDeniedError);
    if (response.status === 404) return undefined;
    return (response.ok ? body : undefined) ?? fail(`gave no JSON (status ${response.status})`);
  };

  return {
    async list(kind, columns) {
      const found = await get(`${kind}/${vhost}?columns=${columns}`, LIST_TIMEOUT_MS);
      const isList = Array.isArray(found) && found.every((one) => typeof one === "object" && one);
      return isList ? found : fail("does not list the virtual host");
    },
    async getQueue(name) {
      const found = await get(`queues/${vhost}/${encodeURIComponent(name)}`, timeoutMs);
      if (found === undefined) throw new BrokerAddressMissingError(NAME, `queue '${name}'`);
      return found;
    },
  };
}
