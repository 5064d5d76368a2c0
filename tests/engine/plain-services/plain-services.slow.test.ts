import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { createDice } from "../companies/dice.ts";
import {
  arrivalsOf,
  generateSystem,
  type PlainService,
  type PlainSystem,
  rearranged,
} from "./generate.ts";
import { judgeWithChart, judgeWithoutChart, omittedEnds } from "./judge.ts";
import { observe, verdictOf } from "./observe.ts";

const ORDERINGS = sized(6, 30);
const runs = Array.from({ length: sized(150, 3_000) }, (_, seed) => {
  const system = generateSystem(seed);
  const dice = createDice(`arrivals ${seed}`);
  const causal = arrivalsOf(system);
  const others = Array.from({ length: ORDERINGS }, () => rearranged(dice, causal));
  const label = `seed ${seed}: ${JSON.stringify(system)}`;
  return {
    system,
    label,
    causal,
    orderings: [causal, causal.toReversed(), ...others],
    diagnose: observe(system),
  };
});

describe("an order in generated plain services", () => {
  it("blames no wrong service without a chart, and the same ones in every order of arrival", () => {
    const kinds = new Set<string>();
    for (const { system, label, causal, orderings, diagnose } of runs) {
      const verdict = verdictOf(diagnose(causal));
      expect(judgeWithoutChart(system, verdict), label).toEqual([]);
      for (const arrivals of orderings)
        expect(verdictOf(diagnose(arrivals)), label).toEqual(verdict);
      for (const kind of ["blamed", "mentioned", "silent"] as const)
        if (verdict[kind].length > 0) kinds.add(`${system.broker} ${kind}`);
    }
    expect(kinds.size).toBe(6);
  });

  it("has one text in every order of arrival, which omits no event that may be the last", () => {
    for (const { system, label, causal, orderings, diagnose } of runs) {
      const { summary = "", causes = [] } = diagnose(causal) ?? {};
      for (const arrivals of orderings) expect(diagnose(arrivals)?.summary, label).toBe(summary);
      if (causes.some(({ problem, doubt }) => doubt || problem.kind === "last-seen"))
        expect(omittedEnds(system, summary), label).toEqual([]);
    }
  });

  it("offers a replay and a resolve whenever a dead letter is open, as 0.8.0 did", () => {
    for (const { label, causal, diagnose } of runs.filter((run) =>
      run.causal.some(({ rejectedBy }) => rejectedBy),
    ))
      for (const options of [{}, { chart: "onTime" }, { isPartial: true }] as const) {
        const kinds = diagnose(causal, options)?.causes[0]?.actions.map(({ kind }) => kind);
        expect(kinds, label).toEqual(expect.arrayContaining(["replay", "resolve"]));
      }
  });

  it("advises no replay once the order has been cancelled, unless a service has rejected the cancellation", () => {
    for (const { system, label, causal, diagnose } of runs) {
      if (!causal.some(({ rejectedBy }) => rejectedBy)) continue;
      const cancelled = { type: `${system.chain[0]?.name}.cancelled` };
      const { status, causes = [] } = diagnose([...causal, cancelled]) ?? {};
      const kinds = new Set(causes.flatMap(({ actions }) => actions.map(({ kind }) => kind)));
      expect([status, ...kinds], label).toEqual(["unknown", "resolve"]);
      const rejection = { ...cancelled, rejectedBy: "refunds" };
      const owed = diagnose([...causal, cancelled, rejection])?.causes ?? [];
      expect(
        owed.flatMap(({ actions }) => actions).map(({ kind }) => kind),
        label,
      ).toContain("replay");
    }
  });

  it("with a chart, blames only the sender of the awaited event, also after a deadline", () => {
    for (const { system, label, orderings, diagnose } of runs)
      for (const arrivals of orderings.slice(1, sized(3, 30))) {
        const onTime = verdictOf(diagnose(arrivals, { chart: "onTime" }));
        expect(judgeWithChart(system, onTime), label).toEqual([]);
        const late = verdictOf(diagnose(arrivals, { chart: "late" }));
        expect([late.blamed, late.mentioned], label).toEqual([
          onTime.blamed,
          [...(onTime.doubted ?? []), ...onTime.mentioned],
        ]);
      }
  });

  it("calls no service silent whose event has arrived, while others are still on their way", () => {
    for (const { label, orderings, diagnose } of runs)
      for (const all of orderings.slice(0, 3))
        for (const arrivals of all.map((_, at) => all.slice(0, at + 1))) {
          const heard = arrivals.flatMap(({ type, rejectedBy }) => [
            type.split(".")[0],
            rejectedBy,
          ]);
          const { silent } = verdictOf(diagnose(arrivals));
          expect(
            silent.filter((name) => heard.includes(name)),
            label,
          ).toEqual([]);
        }
  });

  it("tells a limited role of no silent service and no last event", () => {
    for (const { label, causal, diagnose } of runs)
      expect(diagnose(causal, { isPartial: true })?.summary ?? "", label).not.toMatch(/seen/);
  });
});

describe("generated plain services that share a dead-letter queue", () => {
  const MODES = [{}, { chart: "onTime" }] as const;
  const failing = runs
    .filter(({ causal }) => causal.some(({ rejectedBy }) => rejectedBy))
    .slice(0, sized(40, 3_000));
  const sourcesOf = ({ chain }: PlainSystem) => ["errors", `${chain[1]?.name}`];

  it("are diagnosed as if each had its own, if they are declared as receivers", () => {
    for (const { system, label, causal, diagnose } of failing)
      for (const name of sourcesOf(system)) {
        const shared = observe(system, { name, hasReceivers: true });
        for (const mode of MODES)
          expect(shared(causal, mode), label).toEqual(diagnose(causal, mode));
      }
  });

  it("are named exactly if they have failed, even if they are not declared", () => {
    for (const { system, label, causal } of failing)
      for (const name of sourcesOf(system)) {
        const shared = observe(system, { name, hasReceivers: false });
        const failed = new Set(causal.flatMap(({ rejectedBy }) => rejectedBy ?? []));
        for (const mode of MODES) {
          const { blamed, doubted = [], mentioned } = verdictOf(shared(causal, mode));
          expect(new Set([...blamed, ...doubted, ...mentioned]), label).toEqual(failed);
        }
      }
  });
});

describe("the judge of plain services", () => {
  const service = (
    name: string,
    after: string,
    more: Partial<PlainService> = {},
  ): PlainService => ({
    ...{ name, trigger: after ? `${after}.done` : undefined, output: `${name}.done` },
    ...{ document: "exact", fault: undefined, ...more },
  });
  const systemWith = (side: Partial<PlainService>, fault?: PlainService["fault"]): PlainSystem => ({
    broker: "rabbitmq",
    hasTypedObservers: false,
    chain: [service("a", ""), service("b", "a", { fault }), service("c", "b")],
    sides: [service("x", "a", { fault: "fails", ...side })],
  });
  const BLAMES_SIDE = { blamed: ["x"], mentioned: [], silent: [] };

  it.each(["exact", undefined] as const)(
    "rejects the blame of a side service with the document %s",
    (document) => {
      expect(judgeWithoutChart(systemWith({ document }), BLAMES_SIDE)).toEqual([
        "blames x, which does not hold up the order",
      ]);
      expect(judgeWithoutChart(systemWith({ document }, "quiet"), BLAMES_SIDE)).toEqual([
        "blames x, which does not hold up the order",
        "misses b",
      ]);
    },
  );

  it("leaves the doubt and the order of events open where no document settles them", () => {
    const { chain, sides, ...rest } = systemWith({ document: undefined });
    const bare = { ...rest, sides, chain: chain.map((one) => ({ ...one, document: undefined })) };
    const diagnosis = observe(bare)(arrivalsOf(bare));
    expect(diagnosis).toMatchObject({
      status: "blocked",
      summary:
        "x failed on a.done (rejected). Without documents, it is unknown whether order-42 depends on x. Seen: a.done, b.done, and c.done, all from shop.",
    });
    const cleared = { blamed: [], mentioned: ["x"], silent: [] };
    expect(judgeWithoutChart(bare, cleared)).toEqual(["judges x without documents"]);
    expect(omittedEnds(bare, "Last seen: b.done from shop.")).toEqual(["c.done"]);
    const both = systemWith({ trigger: "b.done", fault: undefined });
    expect(observe(both)(arrivalsOf(both))?.summary).toBe(
      "Seen: c.done from c, and x.done from x.",
    );
    const twice = systemWith({}, "fails");
    expect(observe(twice)(arrivalsOf(twice), { isPartial: true })?.summary).toMatch(
      /^There are 2 open problems\./,
    );
  });

  it("rejects a false silence, an omitted failure and a replaced wait", () => {
    expect(judgeWithoutChart(systemWith({}), { blamed: [], mentioned: [], silent: ["c"] })).toEqual(
      ["names [], but [x] failed", "c is not silent"],
    );
    expect(judgeWithChart(systemWith({}, "quiet"), BLAMES_SIDE)).toEqual([
      "blames [x], not []",
      "waits for undefined",
    ]);
  });
});
