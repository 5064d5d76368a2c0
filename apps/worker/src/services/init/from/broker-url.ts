import querystring from "node:querystring";
import { isKafkaUrl, isMisread, parseKafkaUrl } from "@sagascope/core/internal";
import { UsageError } from "../../../cli/errors.ts";

/** How the configuration gets the broker's URL without holding its password. */
export type UrlSetting =
  | { readonly kind: "plain"; readonly text: string }
  | { readonly kind: "variable"; readonly name: string }
  | { readonly kind: "password"; readonly before: string; readonly after: string };

/** The scheme and user, the password, and the rest. */
const AROUND_PASSWORD = /^([^/]*\/\/[^:/?#]*:)([^/?#]*)(@.*)$/s;
/** RabbitMQ's management port, by convention, is its AMQP port plus this. */
const MANAGEMENT_OFFSET = 10_000;
const PORT_MAX = 65_535;

/** @throws {UsageError} if the URL is invalid; the error does not quote it, since it may hold a password */
export function brokerOf(url: string): "rabbitmq" | "kafka" {
  if (isKafkaUrl(url)) {
    try {
      parseKafkaUrl(url);
      return "kafka";
    } catch (cause) {
      throw new UsageError(`--from: ${(cause as Error).message}`, { cause });
    }
  }
  if (!/^amqps?:\/\/./.test(url))
    throw new UsageError("--from must begin with amqp://, amqps://, kafka:// or kafkas://");
  if (URL.canParse(url) && !isMisread(new URL(url))) return "rabbitmq";
  throw new UsageError(
    "--from is not a valid URL: in a password, write / as %2F, ? as %3F and # as %23",
  );
}

export function urlSettingOf(
  url: string,
  variables: Readonly<Record<string, string | undefined>>,
): UrlSetting {
  const [, before = "", password, after = ""] = AROUND_PASSWORD.exec(url) ?? [];
  if (!password) return { kind: "plain", text: url };
  // RabbitMQ's client logs in as guest by default.
  if (/^amqps?:\/\/guest:$/.test(before) && password === "guest")
    return { kind: "plain", text: before.replace("guest:", "") + after.slice(1) };
  const name = Object.keys(variables).find(
    (one) => /^[A-Z][A-Z\d_]*$/.test(one) && variables[one] === url,
  );
  return name === undefined ? { kind: "password", before, after } : { kind: "variable", name };
}

/** Where RabbitMQ's management API is, and how to log in: as `given` says, or else as the AMQP URL implies. */
export function managementOf(
  url: string,
  given: string | undefined,
): { readonly base: string; readonly authorization: string } {
  const amqp = new URL(url);
  const isSecure = amqp.protocol === "amqps:";
  const port = Number(amqp.port || (isSecure ? 5_671 : 5_672)) + MANAGEMENT_OFFSET;
  if (given === undefined && port > PORT_MAX)
    throw new UsageError("name RabbitMQ's management API with --management http://HOST:PORT");
  const text = given ?? `${isSecure ? "https" : "http"}://${amqp.hostname}:${port}`;
  if (!/^https?:\/\//.test(text) || !URL.canParse(text) || isMisread(new URL(text)))
    throw new UsageError("--management must be a URL such as http://127.0.0.1:15672");
  const http = new URL(text);
  const account = [http, amqp].find(({ username, password }) => username || password);
  const login = account
    ? querystring.unescape(`${account.username}:${account.password}`)
    : "guest:guest";
  return {
    base: http.origin + http.pathname.replace(/(\/api)?\/?$/, ""),
    authorization: `Basic ${Buffer.from(login).toString("base64")}`,
  };
}
