import type { KafkaSampler, Sample } from "@sagascope/core/internal";
import { expect, it } from "vitest";
import { surveyKafka } from "./survey-kafka.ts";
import { sample } from "./testing/configure.ts";

const record = (topic: string, failedIn?: string): Sample => ({
  ...sample(topic, {}),
  failure: failedIn === undefined ? undefined : { topic: failedIn },
});

function survey(empty: readonly string[], records: readonly Sample[], scope?: readonly string[]) {
  const sampler: KafkaSampler = {
    topics: [...new Set([...records.map(({ address }) => address), ...empty])],
    read: async (topics) => ({
      samples: records.filter(({ address }) => topics.includes(address)),
      unread: [],
    }),
    listGroups: async () => ["billing"],
    topicsOf: async () => ["shop.paid"],
    close: async () => {},
  };
  const { signal } = new AbortController();
  const start = () => ({ stop: signal, onProgress() {} });
  return surveyKafka(sampler, { scope, signal, start, note() {} });
}

it("takes a topic for dead letters by its name or its records' headers, but not for a forwarded header", async () => {
  const found = await survey(
    ["error.shop.paid.billing", "dead-letter-topic-stock", "shop.paid-retry-0"],
    [
      record("shop.paid"),
      record("parked", "shop.paid"),
      record("sent"),
      record("sent", "shop.paid"),
    ],
  );
  expect(found.addresses).toEqual([{ name: "shop.paid" }, { name: "sent" }]);
  expect(found.samples).toHaveLength(3);
  expect(found.deadLetterQueues.map((one) => [one.name, one.covers(record("shop.paid"))])).toEqual([
    ["parked", true],
    ["billing", true],
    ["dead-letter-topic-stock", false],
  ]);
});

it("reads only the selected topics, and their dead letters", async () => {
  const found = await survey(
    ["shop.audit", "hr.hired", "hr.hired.DLT", "error.shop.paid.billing"],
    [record("shop.paid")],
    ["shop.*", "!*audit"],
  );
  expect([found.addresses, found.deadLetterQueues]).toMatchObject([
    [{ name: "shop.paid" }],
    [{ queue: "error.shop.paid.billing" }],
  ]);
});

it("says that share groups are not listed, if the cluster has any", async () => {
  const reasonsOf = async (...topics: string[]) =>
    (await survey(topics, [record("shop.paid")])).unobserved.map(({ reason }) => reason);
  expect(await reasonsOf("__share_group_state")).toEqual([expect.stringContaining("share groups")]);
  expect(await reasonsOf()).toEqual([]);
});
