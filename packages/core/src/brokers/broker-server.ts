/** A broker's protocol and host, for AsyncAPI documents. Never contains credentials. */
export interface BrokerServer {
  /** The protocol's name in AsyncAPI, such as `amqps` or `kafka-secure`. */
  readonly protocol: string;
  /** Host and port. Undefined if the broker was given a client, or takes its address from the environment. */
  readonly host: string | undefined;
}

/** The plain and the TLS protocol of each driver. */
const PROTOCOLS: Readonly<Record<string, readonly [plain: string, secure: string]>> = {
  kafka: ["kafka", "kafka-secure"],
  nats: ["nats", "nats-secure"],
  rabbitmq: ["amqp", "amqps"],
  "redis-streams": ["redis", "rediss"],
  sqs: ["sqs", "sqs"],
};

const SECURE_SCHEMES = ["kafkas:", "tls:", "amqps:", "rediss:"];
/** The hosts after the first in a Kafka URL, which `URL` cannot parse. */
const FURTHER_HOSTS = /^([^/]*\/\/(?:[^/?#]*@)?[^/?#@,]*),[^/?#@]*(?=[/?#]|$)/;

/** Read the server's protocol and host from a broker's options. Undefined for a driver that has no server. */
export function serverOf(driver: string, options: object): BrokerServer | undefined {
  const protocols = Object.hasOwn(PROTOCOLS, driver) ? PROTOCOLS[driver] : undefined;
  if (protocols === undefined) return undefined;
  const { url, client } = options as {
    readonly url?: unknown;
    readonly client?: { readonly endpoint?: unknown };
  };
  const given = url ?? client?.endpoint;
  const text = typeof given === "string" ? given.replace(FURTHER_HOSTS, "$1") : given;
  const parsed = typeof text === "string" && URL.canParse(text) ? new URL(text) : undefined;
  return {
    protocol: protocols[SECURE_SCHEMES.includes(parsed?.protocol ?? "") ? 1 : 0],
    host: parsed && isMisread(parsed) ? undefined : parsed?.host || undefined,
  };
}

/**
 * Whether a URL's host and path may be parts of a password, and so must not be published. After an unescaped `/`, `?` or
 * `#` in a password, the parser takes the credentials for the host.
 */
export function isMisread({ pathname, search, hash }: URL): boolean {
  return `${pathname}${search}${hash}`.includes("@");
}
