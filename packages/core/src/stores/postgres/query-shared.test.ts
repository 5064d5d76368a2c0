import { expect, it } from "vitest";
import { queryShared } from "./query-shared.ts";
import type { Sql } from "./sql.ts";

function heldPool() {
  const sent: { key: unknown; answer(rows: object[]): void; fail(error: Error): void }[] = [];
  const sql = {
    notifier: {},
    query: (_operation: string, _text: string, [key]: unknown[]) =>
      new Promise((answer, fail) => sent.push({ key, answer, fail })),
  } as unknown as Sql;
  return {
    sent,
    ask: (key: string, operation = "read") => queryShared(sql, operation, "SQL", key),
  };
}

const turn = () => new Promise(setImmediate);

it("queryShared runs identical concurrent calls once, and different calls separately", async () => {
  const { sent, ask } = heldPool();
  const answers = Promise.all([ask("a"), ask("b"), ask("a"), ask("a", "touch")]);
  await turn();
  expect(sent.map(({ key }) => key)).toEqual(["a", "b", "a"]);
  for (const [at, { answer }] of sent.entries()) answer([{ at }]);
  expect(await answers).toEqual([[{ at: 0 }], [{ at: 1 }], [{ at: 0 }], [{ at: 2 }]]);
});

it("queryShared does not give a caller the result of a statement that started before its call", async () => {
  const { sent, ask } = heldPool();
  const early = ask("token");
  await turn();
  const late = ask("token");
  await turn();
  sent[0]?.answer([{ valid: true }]);
  await turn();
  sent[1]?.answer([]);
  expect([await early, await late]).toEqual([[{ valid: true }], []]);
});

it("queryShared fails only the calls that shared the failed statement", async () => {
  const { sent, ask } = heldPool();
  const answers = Promise.allSettled([ask("a"), ask("a"), ask("b")]);
  await turn();
  sent[0]?.fail(new Error("down"));
  sent[1]?.answer([]);
  expect((await answers).map(({ status }) => status)).toEqual([
    "rejected",
    "rejected",
    "fulfilled",
  ]);
});

it("queryShared still runs a queued statement if the previous one fails", async () => {
  const { sent, ask } = heldPool();
  const early = ask("a").catch(() => "failed");
  await turn();
  const late = Promise.all([ask("a"), ask("a")]);
  sent[0]?.fail(new Error("down"));
  await turn();
  sent[1]?.answer([]);
  expect([await early, await late, sent.length]).toEqual(["failed", [[], []], 2]);
});
