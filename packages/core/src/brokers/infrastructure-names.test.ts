import { expect, it } from "vitest";
import {
  isDeadLetterName,
  isInternalTopic,
  isRetryName,
  isSelectedName,
} from "./infrastructure-names.ts";

it.each([
  ["__consumer_offsets", "internal"],
  ["connect-offsets", "internal"],
  ["connect-cluster-offsets", "internal"],
  ["docker-connect-configs", "internal"],
  ["my_connect_statuses", "internal"],
  ["app-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic", "internal"],
  ["app-orders-join-subscription-response-topic", "internal"],
  ["schema-changes.inventory", "internal"],
  ["orders-retry-1000", "retry"],
  ["orders_retry_10000", "retry"],
  ["orders.DLT", "dead letters"],
  ["error.orders.payment", "dead letters"],
  ["dead-letter-topic-orders", "dead letters"],
  ["order-status", "events"],
  ["payment.failed", "events"],
  ["subscription-registration", "events"],
])("the topic %s holds %s", (name, expected) => {
  const tests = {
    internal: isInternalTopic,
    retry: isRetryName,
    "dead letters": isDeadLetterName,
  };
  const found = Object.entries(tests).flatMap(([kind, test]) => (test(name) ? kind : []));
  expect(found).toEqual(expected === "events" ? [] : [expected]);
});

it.each([
  [[], ["shop.a", "shop.audit", "shopxa", "aba"]],
  [["shop.*"], ["shop.a", "shop.audit"]],
  [["shop.*", "!*audit"], ["shop.a"]],
  [["!shop*"], ["aba"]],
  [["ab*ba", "*.a"], ["shop.a"]],
  [["s*p*d*"], ["shop.audit"]],
])("the patterns %j select %j", (patterns, expected) => {
  const names = ["shop.a", "shop.audit", "shopxa", "aba"];
  expect(names.filter((name) => isSelectedName(patterns, name))).toEqual(expected);
});
