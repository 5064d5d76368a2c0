import { expect, it } from "vitest";
import { asyncapiSystemDocument } from "./asyncapi-system-document.ts";
import { componentsOf } from "./generated-messages.ts";
import { withObservers } from "./with-observers.ts";

it("claims no Kafka key for a message that only an observed service sends", () => {
  const observers = [{ name: "till", topic: "bus", types: ["paid"] }];
  const document = asyncapiSystemDocument({
    name: "shop",
    machines: [],
    topics: ["bus"],
    observers,
    servers: { kafka: { host: "127.0.0.1:9092", protocol: "kafka" } },
    withBindings: true,
  });
  expect(componentsOf(document, "messages").paid).toHaveProperty("bindings.kafka.key");
  const { paid } = componentsOf(withObservers(document, observers), "messages");
  expect(paid).toMatchObject({ name: "paid" });
  expect(paid).not.toHaveProperty("bindings");
});
