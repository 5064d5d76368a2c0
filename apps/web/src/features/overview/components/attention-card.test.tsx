import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Overview } from "../overview.ts";
import { AttentionCard } from "./attention-card.tsx";

afterEach(cleanup);

it.each([
  [["order"], undefined],
  [["order", "payment"], "2 items, most severe first"],
])(
  "AttentionCard says 'most severe first' only when it lists several items (machines: %o)",
  (machines, words) => {
    const overview = {
      at: new Date(),
      workersAlive: 1,
      queue: { waiting: 0, oldestMs: null },
      held: [],
      inputs: [],
      causes: [],
      causeCount: 0,
      stuckGroups: [],
      overdueByMachine: machines.map((machineId) => ({ machineId, count: 1, byMs: 60_000 })),
    } as unknown as Overview;
    render(<AttentionCard overview={overview} />);
    expect(screen.queryByText(/first$/)?.textContent).toBe(words);
  },
);
