import { expect, it } from "vitest";
import type { Part } from "../overview.ts";
import { adviceOf, buttonText, choicesOf } from "./part-choices.ts";

it("events of another share lead with a replay, and name their likely cause", () => {
  const work = { source: "envelope", reason: "foreign_subject", name: "order.placed" };
  const part = { kind: "letters", count: 3, work, filter: {} } as unknown as Part;
  expect(choicesOf(part).map(({ kind }) => kind)).toEqual(["replay", "resolve"]);
  expect(buttonText(part)).toMatch(/^Replay/);
  expect(adviceOf(part)).toMatch(/Kafka key.*partitioner.*forwards the event to its owner/);
});
