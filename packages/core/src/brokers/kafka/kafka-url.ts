import { InvalidConfigError } from "../../kernel/errors.ts";
import { checkUrl } from "../check-broker-options.ts";

/** A URL's text before its hosts, the hosts, and the text after them. */
const AROUND_HOSTS = /^([^/]*\/\/(?:[^/?#]*@)?)([^/?#]*)(.*)$/s;
const NOT_ENCODED =
  "must have a percent-encoded user and password: write / as %2F, ? as %3F, # as %23 and % as %25";

/** The parts of `kafkas://user:password@one:9093,two:9093?mechanism=SCRAM-SHA-512`. */
export interface KafkaUrl {
  readonly isSecure: boolean;
  /** Each with its port, if it has one. */
  readonly hosts: readonly string[];
  readonly username: string;
  readonly password: string;
  /** The SASL mechanism, in upper case. */
  readonly mechanism: string | undefined;
}

/** Whether the text has a Kafka scheme. `URL` cannot be asked, because it refuses a list of hosts. */
export function isKafkaUrl(text: string): boolean {
  return /^\s*kafkas?:/i.test(text);
}

/** @throws {InvalidConfigError} if the URL is invalid; the error does not quote it, since it may hold a password */
export function parseKafkaUrl(text: string): KafkaUrl {
  if (!isKafkaUrl(text)) checkUrl("Kafka", text, ["kafka", "kafkas"]);
  const [, before = text, list = "", after = ""] = AROUND_HOSTS.exec(text) ?? [];
  // After an unescaped `/`, `?` or `#` in a password, the credentials look like a host, and the real host follows.
  if (after.includes("@") && !/^\/?\?[^@]*=/.test(after))
    throw new InvalidConfigError("url", NOT_ENCODED);
  const urls = list.split(",").map((host) => `${before}${host.trim()}${after}`);
  if (!urls.every((url) => URL.canParse(url)))
    throw new InvalidConfigError("url", "must name each host as host:port, separated by commas");
  const { protocol, username, password, searchParams } = new URL(urls[0] ?? text);
  return {
    isSecure: protocol === "kafkas:",
    hosts: urls.map((url) => new URL(url).host),
    username: decode(username),
    password: decode(password),
    mechanism: searchParams.get("mechanism")?.toUpperCase(),
  };
}

function decode(credential: string): string {
  try {
    return decodeURIComponent(credential);
  } catch {
    throw new InvalidConfigError("url", NOT_ENCODED);
  }
}
