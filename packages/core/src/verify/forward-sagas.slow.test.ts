import { describe, expect, it } from "vitest";
import { setup } from "xstate";
import { defineProject } from "../projects/define-project.ts";
import { fromXState } from "../projects/from-xstate.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { fromSaga } from "../sagas/child-saga.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import type { Finding } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

const invoke = async () => null;
const retry = new RetryPolicy({ maxElapsedMs: 43_200_000 });
const undoable = { invoke, compensate: invoke, compensateRetry: retry };
const [items, input] = [() => [1, 2], () => ({})];
const request = (name: string) => ({
  service: "depot",
  command: name,
  success: `${name}.ok`,
  failure: `${name}.no`,
  timeoutMs: 1_000,
  retry,
});
const undoRequest = { command: "release", success: "released", timeoutMs: 1_000, retry };
const charged = () => defineSaga<{ ms: number }>("m").step("charge", undoable);
const shipped = () => charged().step("ship", { invoke, pivot: true, retry });
const packing = defineSaga("packing").step("pack", undoable).machine();
const posting = defineSaga("posting").step("post", { invoke, pivot: true }).machine();
const nested = defineSaga("nested").step("inner", { invoke: posting, input }).machine();

/** The findings of a search that must be complete within a few states. */
function findingsOf(machine: MachineDefinition): readonly Finding[] {
  const project = defineProject({ name: "p", machines: [machine, packing, posting, nested] });
  const [result] = verifyProject(project, { machines: ["m"], statesMax: 300 });
  expect(result?.bounds).toEqual([]);
  return result?.findings ?? [];
}

const alarmsOf = (machine: MachineDefinition) =>
  findingsOf(machine).filter(({ severity }) => severity !== "dead_letter");
const idsOf = (machine: MachineDefinition) => findingsOf(machine).map(({ id }) => id);

describe("verify", () => {
  it.each([
    [
      "retries that are bounded by time",
      charged()
        .step("a", { ...undoable, retry })
        .step("b", { ...undoable, retry }),
    ],
    [
      "every kind of call after the pivot",
      shipped()
        .step("a", { invoke, retry })
        .forEach("b", { items, invoke })
        .parallel("c", { d: { invoke }, e: { invoke } })
        .request("f", request("f"))
        .step("g", { invoke: posting, input }),
    ],
    [
      "a request as the pivot",
      charged()
        .request("a", { ...request("a"), pivot: true })
        .step("b", { invoke }),
    ],
    [
      "a request that pauses",
      charged()
        .request("a", { ...request("a"), pauseOn: "any-error", compensate: undoRequest })
        .step("b", undoable),
    ],
    ["a step that pauses", charged().step("a", { ...undoable, retry, pauseOn: "retryable-error" })],
    [
      "a tolerant batch",
      charged()
        .forEach("a", { ...undoable, items, tolerate: { count: 2 } })
        .step("b", undoable),
    ],
    [
      "children that can be undone",
      charged()
        .step("a", { invoke: packing, input })
        .forEach("b", { items, invoke: packing, input }),
    ],
    [
      "a child as the pivot",
      charged().step("a", { invoke: posting, input, pivot: true }).step("b", { invoke }),
    ],
  ])("passes %s", (_title, saga) => {
    expect(alarmsOf(saga.machine())).toEqual([]);
  });

  const event = ["YES", "NO"] as const;
  const wait = { event, timeoutMs: 1_000, onTimeout: "continue" } as const;
  const verify = { externalEvents: event };

  it("passes a series of waits, and waits after the pivot", () => {
    const saga = charged()
      .waitFor("a", { ...wait, compensate: invoke })
      .waitFor("b", wait)
      .waitFor("c", wait)
      .waitFor("d", wait)
      .step("ship", { invoke, pivot: true })
      .waitFor("e", { event });
    expect(alarmsOf({ ...saga.machine(), verify })).toEqual([]);
    const computed = shipped().waitFor("a", {
      ...wait,
      timeoutMs: ({ context }) => context.input.ms,
    });
    expect(alarmsOf({ ...computed.machine(), verify })).toEqual([]);
  });

  it.each([
    ["NO", "event 'NO' arrives"],
    ["timeout", "timer of 'steps.a' fires"],
  ])("follows a condition on the result '%s' of a wait", (result, cause) => {
    const saga = defineSaga("m")
      .waitFor("a", wait)
      .step("between", { invoke, readOnly: true })
      .step("fine", { invoke, when: ({ context }) => context.results.a.event === result })
      .step("b", { invoke, readOnly: true });
    const [finding] = alarmsOf({ ...saga.machine(), verify });
    expect(finding).toMatchObject({ id: "effect_left:fine", severity: "silent" });
    expect(finding?.path[1]?.text).toContain(cause);
  });

  it.each([
    ["runs out of time", { retry }],
    ["is refused despite pauseOn", { pauseOn: "retryable-error" }],
    [
      "has its own pauseOn test",
      { pauseOn: (error: unknown) => Object(error).code !== "DECLINED" },
    ],
  ] as const)("suggests a pivot if a later step %s", (_title, options) => {
    const saga = sagaBuilder("m")
      .step("charge", undoable)
      .step("ship", { invoke })
      .step("mail", { invoke, readOnly: true, ...options });
    expect(alarmsOf(saga.machine())).toMatchObject([
      { id: "effect_left:ship", severity: "silent", fix: expect.stringContaining("'pivot: true'") },
    ]);
  });

  it("suggests no pivot that the builder would refuse", () => {
    const mailed = () => charged().step("mail", { invoke });
    expect(alarmsOf(mailed().step("b", undoable).machine())[0]?.fix).not.toContain("pivot");
    expect(alarmsOf(mailed().step("b", { invoke, pivot: true }).machine())[0]?.fix).toContain(
      "move it after the pivot 'b'",
    );
  });

  it("lists the steps that can pause, but not a batch that tolerates every failure", () => {
    const saga = sagaBuilder("m")
      .step("charge", undoable)
      .step("ship", { invoke, pivot: true, retry })
      .request("a", request("a"))
      .forEach("b", { items, invoke, tolerate: { share: 1 } });
    expect(idsOf(saga.machine()).filter((id) => id.startsWith("cannot_finish"))).toEqual([
      "cannot_finish:ship",
      "cannot_finish:a",
    ]);
  });

  it("reports the paid items of a batch that can exceed its tolerance", () => {
    const saga = charged().forEach("pay", { items, invoke, tolerate: { share: 0.1 } });
    expect(alarmsOf(saga.machine())).toMatchObject([{ id: "effect_left:pay", severity: "silent" }]);
  });

  it.each([
    ["its pivot 'post'", posting],
    ["its step 'inner'", nested],
  ])("warns of a failure after a child that cannot be undone after %s", (why, child) => {
    const saga = charged()
      .step<"a", unknown>("a", { invoke: child, input })
      .step("b", { invoke, readOnly: true })
      .machine();
    expect(alarmsOf(saga)).toMatchObject([
      {
        id: "effect_left:a",
        message: expect.stringContaining(why),
        fix: expect.stringContaining("'pivot: true'"),
      },
    ]);
    expect(idsOf(saga)).not.toContain("compensation_without_retry:compensate_a");
  });

  it("knows that leaving a state undoes its saga, if that saga can be undone", () => {
    const parentOf = (child: typeof packing | typeof posting) =>
      fromXState(
        setup({ actors: { run: fromSaga<unknown, unknown>(child) } }).createMachine({
          id: "m",
          initial: "running",
          states: {
            running: {
              invoke: {
                src: "run",
                input,
                onDone: "done",
                onError: { target: "running", reenter: true },
              },
              after: { 1000: "late" },
            },
            done: { type: "final" },
            late: { type: "final" },
          },
        }),
        { verify: { once: ["run"], successStates: ["done"] } },
      );
    expect(alarmsOf(parentOf(packing))).toEqual([]);
    expect(alarmsOf(parentOf(posting))).toMatchObject([
      { id: "effect_left:run", severity: "warning" },
    ]);
  });
});

it("verify finds that an early payment is never used if an earlier step fails", () => {
  const order = charged().waitFor("payment", { event: "PAID", compensate: invoke }).machine();
  expect(findingsOf(order).map(({ message }) => message)).toContain(
    "'PAID' is deferred and never used",
  );
});
