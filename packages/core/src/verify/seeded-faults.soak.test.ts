import { describe, expect, it } from "vitest";
import type { Project } from "../projects/define-project.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { type Reproduction, reproducePath } from "../testing/fixtures/sagas/reproduce-path.ts";
import {
  FAULTY,
  never,
  projectOf,
  repliesOf,
  requestOf,
  twice,
  undoable,
} from "../testing/fixtures/sagas/seeded-sagas.ts";
import { modelOf } from "./model.ts";
import type { Finding } from "./report.ts";
import { verifyProject } from "./verify-project.ts";

/**
 * The dead letters of each step, without those that the engine opens for a chart that does not handle a fault: an event
 * that a running instance does not take, and a call that a machine interrupts or whose unknown outcome goes to `onError`.
 * `verify` judges the chart, so it predicts none of them.
 */
function withoutFallbacks(project: Project, path: Finding["path"], real: Reproduction) {
  const isSaga = project.machines.some((one) => modelOf("p", one, false).saga !== undefined);
  const { steps, endedAt = Infinity } = real;
  return steps.map(({ states, deadLetters }, at) => {
    const step = path[at];
    const isIgnored = step?.kind === "event" && step.transitions.length === 0 && at <= endedAt;
    const isHandledUnknown =
      step?.kind === "call" &&
      ["timeout", "bug"].includes(step.result) &&
      step.transitions.length > 0;
    const hasInterrupted = path.slice(0, at + 1).some(({ interrupted }) => interrupted.length > 0);
    const hasAbandoned = !isSaga && (hasInterrupted || isHandledUnknown || step?.kind === "cancel");
    const isFallback = (reason: string) =>
      (reason === "unused_event" && isIgnored) || (reason === "unknown_outcome" && hasAbandoned);
    return { states, deadLetters: deadLetters.filter((reason) => !isFallback(reason)) };
  });
}

/** Follow a finding's path on the real engine, and judge it by the fake services' ledger and the dead letters. */
async function expectReproduced(project: Project, { id, kind, severity, path }: Finding) {
  const real = await reproducePath(project, "m", path);
  const { engine, applied, attempts } = real;
  const steps = withoutFallbacks(project, path, real);
  const name = id.slice(kind.length + 1).replace("paying/", "pay/");
  const instance = await engine.findInstance("m", "s");
  const letters = steps.flatMap(({ deadLetters }) => deadLetters);

  expect(steps, id).toEqual(path.map(({ states, deadLetters }) => ({ states, deadLetters })));
  if (severity === "dead_letter") expect(letters, id).not.toEqual([]);
  if (severity === "silent") expect(letters, id).toEqual([]);
  if (kind === "effect_twice") expect(applied[name], id).toBe(2);
  if (kind === "compensation_without_retry") expect(attempts[name], id).toBe(1);
  if (kind === "cannot_finish" || kind === "unanswered_wait")
    expect(instance?.status, id).toBe("active");
  if (kind === "effect_left") {
    const undone = applied[`compensate_${name}`] ?? applied.refund ?? 0;
    expect(applied[name], id).toBeGreaterThan(undone);
    expect(instance?.phase, id).not.toMatch(/running|compensating/);
  }
  if (kind === "lost_event") {
    const history = await engine.inspect.history({ machineId: "m", subject: "s" });
    const used = history.flatMap(({ transitions }) => transitions.map(({ event }) => event));
    expect(history, id).not.toEqual([]);
    expect(used, id).not.toContain(name);
  }
}

describe("verify", () => {
  it.each(Object.entries(FAULTY))(
    "finds %s, and the real engine reproduces the reported sequence of steps",
    async (_title, [project, id, steps, severity = "silent"]) => {
      const [{ findings = [], bounds } = {}] = verifyProject(project);

      expect(bounds).toEqual([]);
      const found = findings.find((one) => one.id === id && one.severity === severity);
      expect(
        found?.path.map(({ text }) => text),
        JSON.stringify(findings.map(({ id }) => id)),
      ).toHaveLength(steps);
      for (const finding of findings) await expectReproduced(project, finding);
    },
  );

  it("would fail if a saga's dead letter for an unknown outcome were not predicted", async () => {
    const project = projectOf(
      sagaBuilder("m")
        .step("pay", { ...undoable, timeoutMs: 5_000 })
        .machine(),
    );
    const [{ findings = [] } = {}] = verifyProject(project);
    const found = findings.find(({ path }) =>
      path.some(({ deadLetters }) => deadLetters.includes("unknown_outcome")),
    ) as Finding;
    const path = found.path.map((step) => ({ ...step, deadLetters: [] }));

    await expectReproduced(project, found);
    await expect(expectReproduced(project, { ...found, severity: "silent", path })).rejects.toThrow(
      "to deeply equal",
    );
  });

  it("the comparison fails if a finding omits the dead letter of an event that arrives after the instance's end", async () => {
    const project = projectOf(
      sagaBuilder("m").waitFor("approval", { event: "APPROVE", timeoutMs: 60_000 }).machine(),
    );
    const [{ findings = [] } = {}] = verifyProject(project);
    const found = findings.find(({ id }) => id === "lost_event:APPROVE") as Finding;
    const path = found.path.map((step) => ({ ...step, deadLetters: [] }));

    await expectReproduced(project, found);
    await expect(expectReproduced(project, { ...found, severity: "silent", path })).rejects.toThrow(
      "to deeply equal",
    );
  });

  it("finds the dead letters caused by failed forEach items, and the real engine reproduces each finding", async () => {
    const items = () => ["a", "b"];
    const saga = sagaBuilder("m", { pauseOn: "programming-error" })
      .forEach("pay", { ...undoable, items })
      .forEach("book", { items, invoke: never, compensate: never, compensateOnFailure: true })
      .machine();
    const project = projectOf(saga);

    const [{ findings = [] } = {}] = verifyProject(project);

    expect(
      findings
        .map(({ id, severity, path }) => `${severity} ${id}: ${path.at(-1)?.deadLetters}`)
        .sort(),
    ).toEqual([
      "dead_letter cannot_finish:book: paused",
      "dead_letter cannot_finish:pay: paused",
      "dead_letter compensation_without_retry:compensate_book: dead_letter_state",
      "dead_letter effect_left:book: dead_letter_state",
      "dead_letter effect_left:pay: dead_letter_state",
    ]);
    const left = findings.find(({ id }) => id === "effect_left:pay");
    expect(left?.path[1]?.text).toBe("one item of 'pay' succeeds, and the next fails");
    for (const finding of findings) await expectReproduced(project, finding);
  });

  it("finds the failures of request steps, including late replies, and the real engine reproduces each finding", async () => {
    const saga = sagaBuilder("m")
      .request("pay", {
        ...requestOf("pay"),
        data: ({ context }) => JSON.parse(JSON.stringify(context.input)),
      })
      .request("book", { ...requestOf("book"), compensateOnFailure: true })
      .machine();
    const replies = ["pay", "book"].flatMap((name) =>
      ["done", "refused", "undone"].map((end) => `${name}.${end}`),
    );
    const project = projectOf(saga, {}, repliesOf(...replies));

    const [{ findings = [] } = {}] = verifyProject(project);

    expect(findings.map(({ id, severity }) => `${severity} ${id}`).sort()).toEqual([
      "dead_letter effect_left:book",
      "dead_letter effect_left:pay",
      "dead_letter lost_event:book.done",
      "dead_letter lost_event:pay.done",
    ]);
    for (const finding of findings) await expectReproduced(project, finding);
  });

  it("reports only failures that end in a dead letter, and no silent ones, for a correct saga", async () => {
    const saga = sagaBuilder("m", { pauseOn: "programming-error" })
      .step("reserve", { ...undoable, timeoutMs: 5_000, retry: twice, keyPerAttempt: true })
      .waitFor("approval", { event: "APPROVE", timeoutMs: 60_000 })
      .parallel("book", {
        flight: { invoke: never, compensate: never },
        hotel: { ...undoable, timeoutMs: 1_000, compensateOnFailure: true },
      })
      .machine();
    const project = projectOf(saga, { externalEvents: ["APPROVE"] });

    const [{ findings = [] } = {}] = verifyProject(project);

    expect(findings.map(({ id, severity }) => `${severity} ${id}`).sort()).toEqual([
      "dead_letter cannot_finish:flight",
      "dead_letter cannot_finish:hotel",
      "dead_letter cannot_finish:reserve",
      "dead_letter compensation_without_retry:compensate_flight",
      "dead_letter effect_left:flight",
      "dead_letter effect_left:hotel",
      "dead_letter effect_left:reserve",
      "dead_letter effect_twice:reserve",
      "dead_letter lost_event:APPROVE",
    ]);
    for (const finding of findings) await expectReproduced(project, finding);
  });
});
