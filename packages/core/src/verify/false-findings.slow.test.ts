import { describe, expect, it } from "vitest";
import { assign, createMachine, fromPromise } from "xstate";
import { defineProject } from "../projects/define-project.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { VerifySettings } from "../projects/verify-settings.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { verifyProject } from "./verify-project.ts";

function alarmsOf(states: object, verify: VerifySettings = { once: [] }): readonly string[] {
  const machine = createMachine(
    {
      id: "m",
      initial: "calling",
      states: { ...states, done: { type: "final" }, failed: { type: "final" } },
    },
    {
      actors: { reserve: fromPromise(async () => ({})) },
      actions: { release: () => undefined, forget: assign({ isReserved: false }) },
      guards: {
        isOpen: ({ event }) => event.output.status === "open",
        isClosed: ({ event }) => event.output.status === "closed",
      },
    },
  );
  return verifyProject(defineProject({ name: "p", machines: [fromXState(machine, { verify })] }))
    .flatMap(({ findings }) => findings)
    .filter(({ severity }) => severity !== "dead_letter")
    .map(({ severity, id }) => `${severity} ${id}`);
}

function calling(onDone: unknown, onError?: object): object {
  return { calling: { invoke: { src: "reserve", onDone, onError } } };
}

describe("verify, on guards over unknown data without a default", () => {
  const list = ["isOpen", "isClosed"].map((guard) => ({ guard, target: "done" }));

  it("only warns of a list that may cover every value", () => {
    expect(alarmsOf(calling(list))).toEqual(["warning cannot_finish:calling"]);
    expect(alarmsOf({ ...calling("choosing"), choosing: { always: list } })).toEqual([
      "warning cannot_finish:choosing",
    ]);
  });

  it.each<[string, object, VerifySettings]>([
    ["an effect remains", calling(list), { once: ["reserve"] }],
    ["there is only one guard", calling(list.slice(1)), { once: [] }],
    ["an error stops there too", calling(list, { actions: "release" }), { once: [] }],
  ])("fails if %s", (_title, states, settings) => {
    expect(alarmsOf(states, settings)).toContain("silent cannot_finish:calling");
  });
});

describe("verify, on a compensation that is an action", () => {
  const undoneBy = (action: string) =>
    alarmsOf(calling("done", { target: "failed", actions: action }), {
      undoes: { [action]: "reserve" },
      successStates: ["done"],
    });

  it("counts a side effect", () => {
    expect(undoneBy("release")).toEqual([]);
  });

  it("refuses an assign, which changes nothing outside the instance", () => {
    expect(() => undoneBy("forget")).toThrow("unknown call 'forget'");
  });
});

it("verify reports the same for a saga whose lookups can find a refusal", () => {
  const run = async () => null;
  const verify = (options: object) => {
    const retry = new RetryPolicy({ maxAttempts: 2 });
    const order = defineSaga("order")
      .step("reserve", { invoke: run, compensate: run })
      .step("charge", { invoke: run, compensate: run, retry, ...options })
      .step("ship", { invoke: run, pivot: true, ...options })
      .machine();
    return verifyProject(defineProject({ name: "p", machines: [order] }))[0];
  };
  const [plain, asking] = [verify({}), verify({ lookup: async () => ({ found: "nothing" }) })];
  const idsOf = (report: typeof plain) => report?.findings.map(({ id }) => id).sort();
  expect(idsOf(asking)).toEqual(idsOf(plain));
  expect(asking).toMatchObject({ states: plain?.states, bounds: [] });
});
