import { runInNewContext, runInThisContext } from "node:vm";
import { expect, it } from "vitest";
import { defineProject } from "../projects/define-project.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { createMemoryEngine } from "../testing/kit/memory-engine.ts";
import { createRedactor } from "./redaction/redactor.ts";
import { classifySendFailure } from "./send-failure.ts";
import { toJsonValue } from "./to-json-value.ts";

const VALUES = [
  "({ amount: 5, lines: [{ sku: 'a' }] })",
  "({ at: new Date(0), bytes: new Uint8Array([1, 2]) })",
  "({ error: Object.assign(new TypeError('declined'), { stack: 'none', code: 'E1' }) })",
  "({ prices: new Map([['a', 1]]) })",
  "({ money: new (class Money { cents = 1 })() })",
  "({ fake: new (class Object { cents = 1 })() })",
];

async function outcomeOf(use: () => unknown): Promise<unknown> {
  try {
    return { value: await use() };
  } catch (error) {
    return { refused: String(error).replace(/dead letter \S+/, "dead letter") };
  }
}

async function runSaga(input: object, output: object): Promise<unknown> {
  const order = defineSaga("order")
    .step("save", { invoke: async () => output })
    .machine();
  const engine = createMemoryEngine(defineProject({ name: "shop", machines: [order] }));
  await engine.client.start(order, "o-1", input as never);
  return engine.client.result(order, "o-1");
}

it.each(VALUES)(
  "sagas, toJsonValue and redaction handle %s the same whether or not it was created in another vm context",
  async (source) => {
    const uses = [
      (value: object) => runSaga(value, {}),
      (value: object) => runSaga({}, value),
      (value: object) => toJsonValue(value),
      (value: object) => createRedactor().redact(value),
    ];
    for (const use of uses) {
      expect(await outcomeOf(() => use(runInNewContext(source)))).toEqual(
        await outcomeOf(() => use(runInThisContext(source))),
      );
    }
  },
);

it("a saga accepts plain input and output objects created in another vm context", async () => {
  const value = runInNewContext("({ amount: 5 })");
  expect(await runSaga(value, value)).toMatchObject({ save: { amount: 5 } });
});

it("classifySendFailure recognizes a socket error created in another vm context", () => {
  const error = runInNewContext("Object.assign(new Error(), { code: 'ECONNREFUSED' })");
  expect(classifySendFailure(error, new Date()).kind).toBe("outage");
});
