import { expect, it } from "vitest";
import { inputAttentionItems } from "./input-attention.ts";
import type { Situation } from "./overview.ts";

const HEALTHY = {
  kind: "source",
  name: "billing",
  state: "reading",
  failingMs: null,
  backlog: 0,
  lastError: null,
  workers: { reading: 1, failing: 0 },
};
const FAILING = { state: "failing", failingMs: 1, backlog: null, lastError: { message: "denied" } };
const overview = (...inputs: readonly object[]) =>
  ({
    at: new Date(),
    workersAlive: 1,

    inputs: inputs.map((input) => ({ ...HEALTHY, ...input })),
  }) as unknown as Situation;

it.each<[object[], string[]]>([
  [[{}], []],
  [[{ backlog: 7 }], []],
  [[{ state: "paused", backlog: null }], []],
  [[FAILING], ["Source billing cannot be read: denied"]],
  [Array(40).fill(FAILING), ["40 sources cannot be read"]],
  [[{ workers: { reading: 1, failing: 1 } }], ["Source billing failing on some workers"]],
])("the list of incidents reports unreadable dead-letter sources (case %#)", (inputs, needs) => {
  const shown = overview(...inputs);
  expect(inputAttentionItems(shown).map(({ what, detail }) => `${what} ${detail}`)).toEqual(needs);
});
