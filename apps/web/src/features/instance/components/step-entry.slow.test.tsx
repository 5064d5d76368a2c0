import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import type { Step } from "../instance.ts";
import { makeStep, SAGA_GRAPH } from "../testing/make-instance.ts";
import { StepEntry } from "./step-entry.tsx";

afterEach(cleanup);

const ENVELOPES = [
  { id: "p-1", type: "order.packed" },
  { id: "p-2", type: "order.sent" },
];

function renderStep(more: Partial<Step>): string {
  const step = makeStep(1, more);
  const entry = { kind: "step", step, failed: false, afterMs: undefined, at: step.at } as const;
  render(
    <StepEntry
      graph={SAGA_GRAPH}
      entry={entry}
      correlationId="c-1"
      isSelected
      onSelect={() => undefined}
    />,
  );
  return screen.getByRole("button").textContent ?? "";
}

describe("StepEntry for a step that published envelopes", () => {
  it("shows how many of the total are listed when the list of envelopes is truncated", () => {
    expect(renderStep({ published: ENVELOPES, morePublished: 1_232 })).toContain(
      "1,234 envelopes published",
    );
    expect(
      screen.getByText("The newest 2 of 1,234 envelopes published in the same commit."),
    ).toBeDefined();
  });

  it("shows the count with 'not listed' when the list of envelopes is empty", () => {
    renderStep({ morePublished: 40 });
    expect(
      screen.getByText("40 envelopes, not listed, published in the same commit."),
    ).toBeDefined();
  });

  it("shows no truncation note when all envelopes are listed", () => {
    expect(renderStep({ published: ENVELOPES })).toContain("2 envelopes published");
    expect(screen.queryByText(/newest|not listed/)).toBeNull();
  });
});

it("StepEntry shows the first step as a transition from start to the initial state", () => {
  const words = renderStep({ event: "sagascope.start", transitions: [], states: ["idle"] });
  expect(words).toContain("start → idle");
});

it.each<[string, Partial<Step>]>([
  ["terminated in reserve, without compensation", { event: "operator.cancel", phase: "cancelled" }],
  [
    "cancel request stays in reserve",
    {
      event: "sagascope.cancel",
      transitions: [
        { id: "t", event: "sagascope.cancel", from: "", to: [], actions: ["sagaCancel"] },
      ],
    },
  ],
  ["ended as cancelled", { event: "done.invoke.compensate_reserve", phase: "cancelled" }],
])("StepEntry distinguishes a cancellation from a termination: %s", (words, step) => {
  expect(renderStep({ revision: 2, ...step })).toContain(words);
});

it.each([
  ["steps.charge", "compensating.reserve", "charge → undo reserve"],
  ["compensating.charge", "compensating.reserve", "undo charge → undo reserve"],
  ["compensating.reserve", "failed", "undo reserve → failed"],
])(
  "StepEntry labels compensation states 'undo <step>' in the transition from %s to %s",
  (from, to, words) => {
    const transitions = [{ id: "t", event: "e", from, to: [to], actions: [] }];
    expect(renderStep({ transitions, entered: [to], states: [to] })).toContain(words);
  },
);
