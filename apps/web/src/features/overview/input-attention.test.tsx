import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { PipesCard } from "./components/pipes-card.tsx";
import { inputAttentionItems } from "./input-attention.ts";
import type { Overview } from "./overview.ts";

afterEach(cleanup);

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
    queue: {
      waiting: 0,
      oldestMs: null,
      timersDueSoon: 0,
      callsInFlight: 0,
      callsAwaitingLimit: 0,
      retrying: 0,
    },
    inputs: inputs.map((input) => ({ ...HEALTHY, ...input })),
  }) as unknown as Overview;

it.each<[object[], string[], string]>([
  [[{}], [], "no backlog"],
  [[{ backlog: 7 }], [], "7 messages to import"],
  [[{ state: "paused", backlog: null }], [], "no pending deliveries"],
  [[FAILING], ["Source billing cannot be read: denied"], "1 source not being read"],
  [Array(40).fill(FAILING), ["40 sources cannot be read"], "40 sources not being read"],
  [
    [{ workers: { reading: 1, failing: 1 } }],
    ["Source billing failing on some workers"],
    "no backlog",
  ],
])(
  "the overview reports unreadable dead-letter sources and the number of messages left to import (case %#)",
  (inputs, needs, backlog) => {
    const shown = overview(...inputs);
    expect(inputAttentionItems(shown).map(({ what, detail }) => `${what} ${detail}`)).toEqual(
      needs,
    );
    expect(render(<PipesCard overview={shown} />).container.textContent).toContain(backlog);
  },
);
