import { onTestFinished } from "vitest";
import type { Broker } from "../brokers/broker.ts";

/** The broker, closed when the current test ends. Not for concurrent tests. */
export function closedAfterTest(broker: Broker): Broker {
  onTestFinished(() => broker.close({ drainMs: 0 }));
  return broker;
}
