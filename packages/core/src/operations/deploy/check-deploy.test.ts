import { describe, expect, it } from "vitest";
import { createMachine, fromPromise, setup, spawnChild } from "xstate";
import { fromXState } from "../../projects/from-xstate.ts";
import type { XStateMachine } from "../../projects/machine-types.ts";
import { operate } from "../../testing/fixtures/operations/operate-instance.ts";
import { deploy } from "../../testing/fixtures/sagas/deploy-machine.ts";
import type { MemoryEngine } from "../../testing/kit/memory-engine.ts";
import { checkDeploy } from "./check-deploy.ts";

function problemsOf({ project, database }: MemoryEngine) {
  const first = database.charts.rows().slice(0, 1);
  return checkDeploy(
    project,
    first.map((chart) => ({ ...chart, instances: 1, examples: [] })),
  ).map(({ problem }) => problem);
}

async function running(machine: XStateMachine) {
  const engine = deploy(fromXState(machine));
  await engine.client.start(machine, "s");
  await engine.runUntilQuiet();
  return engine;
}

function inline(ran: string[], name: string, { more = {}, version = "1" } = {}) {
  const src = fromPromise(async () => void ran.push(name));
  return createMachine({
    id: "m",
    version,
    initial: "waiting",
    states: {
      waiting: { on: { GO: "calling", ...more } },
      calling: { invoke: { src, onDone: "done" } },
      done: { type: "final" },
    },
  });
}

describe("deploying an XState machine with inline (unnamed) functions", () => {
  const EDITED = { more: { CANCEL: "done" }, version: "2" };

  it("suspends a running instance whose chart was edited, until the old version is listed under `previous`", async () => {
    const ran: string[] = [];
    const edited = deploy(
      fromXState(inline(ran, "new", EDITED)),
      await running(inline(ran, "old")),
    );
    await edited.client.send("m", "s", { type: "GO" });

    await expect(edited.client.result("m", "s")).rejects.toThrow(
      /held because .* list that version under 'previous'/,
    );
    expect(problemsOf(edited)).toEqual([
      expect.stringContaining(
        "state 'waiting' has changed, and its inline code belongs to that version only",
      ),
    ]);
    expect([ran, await edited.openLetters()]).toEqual([[], []]);

    const both = deploy(
      fromXState(inline(ran, "new", EDITED), { previous: [inline(ran, "old")] }),
      edited,
    );
    await both.client.result("m", "s");
    expect([ran, problemsOf(both)]).toEqual([["old"], [undefined]]);
  });

  it("leaves a pending call waiting, without using its attempts, when an edited chart has a new function in its place", async () => {
    const ran: string[] = [];
    const failing = { push: () => Promise.reject.call(undefined) } as never;
    const first = await running(inline(failing, "old"));
    await first.client.send("m", "s", { type: "GO" });
    await first.runUntilQuiet();

    const edited = deploy(fromXState(inline(ran, "new", EDITED)), first);
    await edited.advance(120_000);

    expect([ran, await edited.openLetters()]).toEqual([[], []]);
    expect(await edited.inspect.effects()).toMatchObject([{ status: "pending", attempts: 1 }]);
  });

  it("applies a change to a function's body to existing instances, but reports a problem if the machine's version also changed", async () => {
    const ran: string[] = [];
    const fixed = deploy(fromXState(inline(ran, "fixed")), await running(inline(ran, "old")));
    await fixed.client.send("m", "s", { type: "GO" });
    await fixed.client.result("m", "s");
    expect(ran).toEqual(["fixed"]);
    expect(problemsOf(deploy(fromXState(inline(ran, "new", { version: "2" })), fixed))).toEqual([
      expect.any(String),
    ]);
  });

  it("runs the right pending action after two inline actions were swapped", async () => {
    const ran: string[] = [];
    let isUp = false;
    const withEntry = (reverse: boolean) => {
      const entry = [() => ran.push("mail"), () => ran.push(isUp ? "bill" : JSON.parse("down"))];
      return createMachine({ id: "m", entry: reverse ? entry.reverse() : entry });
    };
    const first = await running(withEntry(false));
    isUp = true;
    await deploy(fromXState(withEntry(true)), first).advance(60_000);
    expect(ran).toEqual(["mail", "bill"]);
  });

  it("suspends an instance whose inline actors were reordered, but not if only an actor's body changed", async () => {
    const ran: string[] = [];
    let isUp = false;
    const mail = { src: fromPromise(async () => ran.push("mail")) };
    const bill = { src: fromPromise(async () => ran.push(isUp ? "bill" : JSON.parse("down"))) };
    const fixed = { src: fromPromise(async () => ran.push("fixed")) };
    const invoking = (...invoke: (typeof mail)[]) => createMachine({ id: "m", invoke });
    const first = await running(invoking(bill, mail));
    isUp = true;
    expect(problemsOf(deploy(fromXState(invoking(fixed, mail)), first))).toEqual([undefined]);

    const swapped = deploy(fromXState(invoking(mail, bill)), first);
    await swapped.advance(60_000);
    expect([ran, problemsOf(swapped)]).toEqual([
      ["mail"],
      [expect.stringContaining("'inline@invoke[0]' has moved to 'inline@invoke[1]'")],
    ]);

    const previous = [invoking(bill, mail)];
    await deploy(fromXState(invoking(mail, bill), { previous }), swapped).advance(120_000);
    expect(ran).toEqual(["mail", "bill"]);
  });

  it("reports a problem for an instance whose spawned child machines were reordered", async () => {
    const spawning = (...ids: string[]) =>
      createMachine({ id: "m", entry: ids.map((id) => spawnChild(createMachine({}), { id })) });
    const swapped = deploy(fromXState(spawning("b", "a")), await running(spawning("a", "b")));
    expect(problemsOf(swapped)).toEqual([expect.stringContaining("its inline code belongs to")]);
  });

  it("allows migrating a waiting instance, but not one with a running inline actor", async () => {
    const ran: string[] = [];
    const edited = deploy(
      fromXState(inline(ran, "new", EDITED)),
      await running(inline(ran, "old")),
    );
    expect(await operate(edited, "m", "s", { kind: "migrate" })).toMatchObject({
      outcome: "processed",
    });
    await edited.client.send("m", "s", { type: "GO" });
    await edited.client.result("m", "s");
    expect(ran).toEqual(["new"]);

    const busy = (version: string) =>
      createMachine({ id: "m", version, invoke: { id: "kid", src: createMachine({}) } });
    const { refusals } = await operate(
      deploy(fromXState(busy("2")), await running(busy("1"))),
      "m",
      "s",
      { kind: "migrate" },
    );
    expect(refusals).toEqual([expect.stringContaining("actor 'kid' is inline")]);
  });
});

describe("deploying an XState machine whose actions and actors are all named", () => {
  const named = (ran: string[], action: string, child = createMachine({ id: "kid" })) =>
    setup({
      actions: { [action]: () => void ran.push(action), other: () => undefined },
      actors: { child },
    }).createMachine({
      id: "m",
      initial: "waiting",
      invoke: { id: "kid", src: "child" },
      states: {
        waiting: { on: { GO: { target: "done", actions: action } } },
        done: { type: "final" },
      },
    } as never);

  it("keeps an instance running on its original chart if every name in that chart still has an implementation", async () => {
    const ran: string[] = [];
    const next = named(ran, "second").provide({
      actions: { first: () => void ran.push("first, fixed") },
    } as never);
    const edited = deploy(fromXState(next), await running(named(ran, "first")));
    await edited.client.send("m", "s", { type: "GO" });
    await edited.client.result("m", "s");
    expect(ran).toEqual(["first, fixed"]);
  });

  it("reports a problem when an actor that is started only by spawn() was renamed", async () => {
    const spawning = (name: string) =>
      setup({ actors: { [name]: fromPromise(async () => 1) } }).createMachine({
        id: "m",
        context: ({ spawn }) => ({ child: spawn(name) }),
      });
    const renamed = deploy(fromXState(spawning("bill")), await running(spawning("charge")));
    expect(problemsOf(renamed)).toEqual([
      expect.stringContaining("its actor 'charge' has no implementation"),
    ]);
  });

  it("reports a problem when an action was removed or a child machine has changed", async () => {
    const first = await running(named([], "first"));
    expect(problemsOf(deploy(fromXState(named([], "second")), first))).toEqual([
      expect.stringContaining("action 'first' has no implementation"),
    ]);
    const child = createMachine({ id: "kid", initial: "a", states: { a: {} } });
    expect(problemsOf(deploy(fromXState(named([], "first", child as never)), first))).toEqual([
      expect.stringContaining("child machine 'child' has changed"),
    ]);
  });
});

it("after a deploy, an instance of a JSON chart runs the logic of its own version, not of the newest", async () => {
  const ran: string[] = [];
  const version = (name: string) => ({
    chart: { id: "m", version: name, on: { GO: { actions: "note" } } },
    logic: { actions: { note: () => void ran.push(name) } },
  });
  const first = deploy(version("1"));
  await first.client.start("m", "old");
  await first.runUntilQuiet();
  const second = deploy({ ...version("2"), previous: [version("1")] }, first);
  await second.client.start("m", "new");
  for (const subject of ["old", "new"]) await second.client.send("m", subject, { type: "GO" });
  await second.runUntilQuiet();
  expect(ran.sort()).toEqual(["1", "2"]);
});
