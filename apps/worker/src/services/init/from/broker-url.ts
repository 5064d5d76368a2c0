import { isKafkaUrl, isMisread, managementOf, parseKafkaUrl } from "@sagascope/core/internal";
import { UsageError } from "../../../cli/errors.ts";

/** How the configuration gets the broker's URL without holding its password. */
export type UrlSetting =
  | { readonly kind: "plain"; readonly text: string }
  | { readonly kind: "variable"; readonly name: string }
  | { readonly kind: "password"; readonly before: string; readonly after: string };

/** The scheme and user, the password, and the rest. */
const AROUND_PASSWORD = /^([^/]*\/\/[^:/?#]*:)([^/?#]*)(@.*)$/s;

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

export interface Management {
  readonly base: string;
  readonly authorization: string;
  readonly isGuessed: boolean;
}

/** Where RabbitMQ's management API may be, and how to log in: as `given` says, or else as the AMQP URL implies. */
export function managementsOf(url: string, given: string | undefined): Management[] {
  const isValid = (text: string) =>
    /^https?:\/\//.test(text) && URL.canParse(text) && !isMisread(new URL(text));
  if (given !== undefined && !isValid(given))
    throw new UsageError("--management must be a URL such as http://127.0.0.1:15672");
  const usual = managementOf(url, given);
  if (usual === undefined)
    throw new UsageError("name RabbitMQ's management API with --management http://HOST:PORT");
  const { protocol, hostname } = new URL(url);
  // CloudAMQP serves it on port 443.
  const isManaged = given === undefined && protocol === "amqps:";
  const managed = isManaged ? managementOf(url, `https://${hostname}`) : undefined;
  const isGuessed = given === undefined;
  return [usual, ...(managed ? [managed] : [])].map((api) => ({ ...api, isGuessed }));
}
