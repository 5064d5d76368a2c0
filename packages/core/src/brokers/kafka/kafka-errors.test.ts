import { describe, expect, it } from "vitest";
import { MissingExtraError } from "../../kernel/errors.ts";
import { classifyKafkaError, isTransient } from "./kafka-errors.ts";

const kafkaError = (code: number) => Object.assign(new Error("what it says"), { code });

describe("Kafka error classification", () => {
  it.each([
    ["a message that was not delivered in time", -192, "BROKER_UNAVAILABLE"],
    ["a connection that broke", -195, "BROKER_UNAVAILABLE"],
    ["servers that are all down", -187, "BROKER_UNAVAILABLE"],
    ["a full local queue", -184, "BROKER_UNAVAILABLE"],
    ["a fatal producer error", -150, "BROKER_UNAVAILABLE"],
    ["a login that failed", -169, "BROKER_DENIED"],
    ["a leader that moved", 6, "BROKER_UNAVAILABLE"],
    ["too few replicas", 19, "BROKER_UNAVAILABLE"],
    ["an unknown producer id", 59, "BROKER_UNAVAILABLE"],
    ["an outdated group generation", 22, "BROKER_UNAVAILABLE"],
    ["a message that is too large", 10, "BROKER_REFUSED"],
    ["a missing topic", 3, "BROKER_NOT_READY"],
    ["a topic that the library does not know", -188, "BROKER_NOT_READY"],
    ["an unknown error code", 999, "BROKER_NOT_READY"],
    ["a topic that is not allowed", 29, "BROKER_DENIED"],
    ["a record that is invalid", 87, "BROKER_REFUSED"],
  ])("classifies %s (code %i) as %s", (_, code, expected) => {
    expect(classifyKafkaError(kafkaError(code))).toMatchObject({
      code: expected,
      message: expect.stringMatching(/^kafka: (the broker denied the operation: )?what it says$/),
      cause: { code },
    });
  });

  it("passes Sagascope errors through, and treats errors without a code as outages", () => {
    const missing = new MissingExtraError("@confluentinc/kafka-javascript");
    expect(classifyKafkaError(missing)).toBe(missing);
    for (const error of [
      new Error("Client is disconnected"),
      new DOMException("no answer within 5 ms", "TimeoutError"),
    ]) {
      expect(classifyKafkaError(error)).toMatchObject({ code: "BROKER_UNAVAILABLE" });
    }
  });

  it("treats rebalance and connection errors as transient, and rejections as permanent", () => {
    const isTransientCode = (code: number) => isTransient({ code });
    expect([27, 16, 22, 25, -185, -195].map(isTransientCode)).not.toContain(false);
    expect([29, 3, 82, -150, -165].map(isTransientCode)).not.toContain(true);
  });
});
