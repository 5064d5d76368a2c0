import type { SetupWarning } from "../../kernel/setup-warning.ts";
import type { RabbitConnection } from "./rabbitmq-connection.ts";
import { findExchangeType } from "./rabbitmq-look-up.ts";

const EFFECTS = {
  topic:
    "makes every message routable, which switches off the exchange's alternate exchange and its returns of 'mandatory' messages",
  direct: "is no wildcard, so it receives only messages whose routing key is '#'",
};

/**
 * Warn of what the binding key `#` does on an existing exchange.
 *
 * @param cleanup - how to remove the binding, if changing the keys does not
 */
export async function findCatchAllWarnings(
  connection: RabbitConnection,
  exchange: string,
  cleanup: string | undefined,
): Promise<readonly SetupWarning[]> {
  const type = await findExchangeType(connection, exchange);
  const effects = Object.entries(EFFECTS)
    .filter(([kind]) => kind === (type ?? kind))
    .map(([kind, effect]) => `on a ${kind} exchange, the key '#' ${effect}`);
  const then = cleanup === undefined ? "" : `; then delete the former queue: ${cleanup}`;
  const advice = `set 'routingKeys' to the keys that bind the services' own queues${then}`;
  return effects.length === 0 ? [] : [{ found: effects.join("; "), advice }];
}
