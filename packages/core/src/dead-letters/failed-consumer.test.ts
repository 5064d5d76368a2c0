import { expect, it } from "vitest";
import { findFailedConsumer, findRejectedBy } from "./failed-consumer.ts";

const error = { name: "Error", message: "failed" };

it.each([
  ["rabbitmq", "errors", { origin: "mailer" }, "mailer"],
  ["sqs", "errors", { origin: "mailer" }, "mailer"],
  ["rabbitmq", "picking_error", { origin: "picking" }, undefined],
  ["rabbitmq", "errors", { origin: "exchange:shop" }, undefined],
  ["kafka", "orders-dlt", { origin: "orders" }, undefined],
  ["kafka", "orders-dlt", { origin: "orders", consumer: "orders" }, "orders"],
  ["nats", "ADVISORIES", { consumer: "mailer" }, "mailer"],
])("on %s, a message in %s with %j failed in %s", (broker, from, failure, expected) => {
  expect(findFailedConsumer({ error, ...failure }, { broker, from })).toBe(expected);
});

it.each([
  [null, undefined],
  ["depot", undefined],
  ["Shop.DepotService", undefined],
  ["MailSender", { name: "mail-sender", isDeclared: true }],
  ["depot-audit", { name: "depot-audit", isDeclared: true }],
  ["payments.invoicer", { name: "payments.invoicer", isDeclared: false }],
  ["depots", { name: "depots", isDeclared: false }],
])("a failure of %s in the source depot is reported as %j", (queue, expected) => {
  expect(findRejectedBy("depot", queue, ["payments", "mail-sender", "depot-audit"])).toEqual(
    expected,
  );
});
