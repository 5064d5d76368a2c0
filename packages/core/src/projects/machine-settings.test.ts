import { expect, it } from "vitest";
import { collectMistakes } from "../kernel/mistakes.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { defineProject } from "./define-project.ts";
import type { MachineDefinition } from "./project.ts";

const saga = (version: string) =>
  defineSaga("order", { version })
    .step("charge", { invoke: async () => 1 })
    .machine();

it("refuses an invalid setting of a previous version, at any depth", () => {
  const invalid = { ...saga("1"), attemptsMax: 0 };
  const define = (previous: MachineDefinition) => () =>
    defineProject({ name: "shop", machines: [{ ...saga("3"), previous: [previous] }] });

  expect(define(invalid)).toThrow("machines[0].previous[0].attemptsMax must be an integer");
  expect(define({ ...saga("2"), previous: [invalid] })).toThrow(
    "machines[0].previous[0].previous[0].attemptsMax must be an integer",
  );
});

it("lists every invalid setting of a previous version for `project check`", async () => {
  const mistakes: Error[] = [];
  const previous = [{ ...saga("1"), attemptsMax: 0, receiptTtlMs: -1 }];
  await collectMistakes(mistakes, async () =>
    defineProject({ name: "shop", machines: [{ ...saga("2"), previous }] }),
  );
  expect(mistakes.map(({ message }) => message)).toEqual([
    expect.stringContaining("previous[0].attemptsMax"),
    expect.stringContaining("previous[0].receiptTtlMs"),
  ]);
});
