import { InvalidConfigError } from "../../kernel/errors.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { findExchangeType } from "./rabbitmq-look-up.ts";

/** Whether a topic exchange matches this binding key with every routing key that has a word. */
export function isCatchAllKey(key: string): boolean {
  const words = key.split(".").filter((word) => word !== "#");
  return key.includes("#") && ["", "*"].includes(words.join("."));
}

/**
 * Refuse a catch-all key on an existing exchange, unless it is a fanout exchange. AMQP cannot list bindings, so only the user
 * knows whether the exchange already routes everything.
 *
 * @param owner - `from` or `copy`
 * @throws {InvalidConfigError}
 */
export async function refuseCatchAll(
  connection: RabbitConnection,
  owner: string,
  {
    exchange,
    keys,
    catchAll,
  }: {
    readonly exchange: string;
    readonly keys: readonly string[];
    readonly catchAll?: boolean | undefined;
  },
): Promise<void> {
  const key = keys.find(isCatchAllKey);
  if (key === undefined || catchAll) return;
  const type = await findExchangeType(connection, exchange);
  if (type === "fanout") return;
  const effect =
    type === "direct"
      ? `'${key}' is no wildcard on the direct exchange '${exchange}'`
      : `binding '${key}' would make every message of exchange '${exchange}' routable, which switches off its alternate exchange and its returns of 'mandatory' messages`;
  throw new InvalidConfigError(
    `${owner}.routingKeys`,
    `must list the keys that bind your own queues, because ${effect}. If one of those queues is bound the same way, set 'catchAll: true' in '${owner}'`,
  );
}
