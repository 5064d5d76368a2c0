import { expect, it } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import type { BrokerDriver } from "./broker-driver.ts";
import { createBroker } from "./create-broker.ts";

it("a broker output created before close() can still publish afterwards, using a new driver", async () => {
  const calls: string[] = [];
  let drivers = 0;
  const broker = createBroker(() => {
    drivers += 1;
    const note =
      (call: string, driver = drivers) =>
      async () =>
        void calls.push(`${call} ${driver}`);
    const output = { check: note("check"), publish: note("publish") };
    return {
      name: "fake",
      close: note("close"),
      existing: { output: () => output },
    } as unknown as BrokerDriver;
  });
  const output = broker.output?.({ queue: "orders" });
  await broker.reopen?.();
  await broker.close();
  await Promise.all([broker.reopen?.(), broker.reopen?.()]);
  await output?.check();
  await output?.publish(createEnvelope({ type: "placed", source: "test", subject: "a" }));
  await broker.close();
  expect(calls).toEqual(["close 1", "check 2", "publish 2", "close 2"]);
});
