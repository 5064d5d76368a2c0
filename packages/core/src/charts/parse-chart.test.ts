import { describe, expect, it } from "vitest";
import { readGolden } from "../testing/fixtures/golden.ts";
import { InvalidChartError } from "./errors.ts";
import { parseChart } from "./parse-chart.ts";

const BASE = { id: "m", initial: "a", states: { a: {}, b: {} } };

function problemsOf(chart: unknown): string[] {
  try {
    parseChart(chart);
  } catch (error) {
    if (error instanceof InvalidChartError) {
      return error.problems.map(({ path, problem }) => `${path}: ${problem}`);
    }
    throw error;
  }
  return [];
}

const withA = (a: object, rest: object = {}) => ({ ...BASE, ...rest, states: { a, b: {} } });

describe("parseChart", () => {
  it("accepts every golden chart and is idempotent", () => {
    for (const { chart } of readGolden<{ chart: unknown }[]>("charts")) {
      const parsed = parseChart(chart);

      expect(parseChart(parsed)).toEqual(parsed);
    }
  });

  it("reports the path of an unknown target", () => {
    const pay = { on: { PAID: { target: "nowhere" } } };

    const problems = problemsOf({ id: "m", initial: "pay", states: { pay } });

    expect(problems).toEqual(["states.pay.on.PAID[0].target: 'nowhere' is not a state"]);
  });

  it.each<[string, unknown, string]>([
    ["an unknown key", withA({ onn: {} }), "states.a.onn: unknown key"],
    ["an unknown transition key", withA({ on: { E: { targte: "b" } } }), "states.a.on.E[0].targte"],
    ["a transition that is a number", withA({ on: { E: 5 } }), "states.a.on.E[0]"],
    ["a transition that is null", withA({ on: { E: null } }), "states.a.on.E"],
    ["a relative target from the root", { ...BASE, on: { E: "a" } }, "on.E[0].target"],
    ["no initial state", { id: "m", states: { a: {} } }, "initial"],
    [
      "an initial state that does not exist",
      { ...BASE, initial: "z" },
      "initial: 'z' is not a state",
    ],
    ["a nameless machine", { ...BASE, id: "" }, "id: must be a non-empty string"],
    ["an invoke without src", withA({ invoke: { id: "x" } }), "states.a.invoke[0].src"],
    ["guard beside cond", withA({ on: { E: { guard: "x", cond: "y" } } }), "states.a.on.E[0].cond"],
    ["a built-in action", withA({ entry: "xstate.log" }), "states.a.entry[0]"],
    ["a negative delay", withA({ after: { "-1": "b" } }), "states.a.after"],
    ["an infinite delay", withA({ after: { Infinity: "b" } }), "states.a.after.Infinity"],
    ["a dot in a state name", { ...BASE, states: { a: {}, "b.c": {} } }, 'states["b.c"]'],
    ["a final state with children", withA({ type: "final", states: { x: {} } }), "states.a.states"],
    ["an id used twice", { ...BASE, states: { a: { id: "x" }, b: { id: "x" } } }, "states.b.id"],
    ["an unknown type", withA({ type: "paralel" }), "states.a.type"],
    [
      "two targets that exclude each other",
      withA({ on: { E: { target: ["a", "b"] } } }),
      "[0].target",
    ],
    [
      "a default of a history state outside its parent",
      withA({ initial: "x", states: { x: {}, h: { history: "deep", target: "#m.b" } } }),
      "states.a.states.h.target: '#m.b' must be a state inside 'a' and not a history state",
    ],
    [
      "a history state that leads to another",
      withA({
        initial: "x",
        states: { x: {}, h: { history: true, target: "i" }, i: { history: true } },
      }),
      "states.a.states.h.target",
    ],
    [
      "an initial history state without a default",
      withA({ initial: "h", states: { x: {}, h: { history: true } } }),
      "states.a.initial: 'h' is a history state without a target",
    ],
    ["a wildcard in the middle", withA({ on: { "a.*.b": "b" } }), 'states.a.on["a.*.b"]'],
  ])("rejects %s and reports its path", (_what, chart, expected) => {
    expect(problemsOf(chart).join("\n")).toContain(expected);
  });

  it("rejects transition meta that is not an object [OBX-05]", () => {
    for (const meta of ["x", 1, true, ["publish"]]) {
      const problems = problemsOf(withA({ on: { E: { target: "b", meta } } }));

      expect(problems).toEqual([
        expect.stringContaining("states.a.on.E[0].meta: must be an object"),
      ]);
    }
  });

  it.each(readGolden<{ publish: unknown }[]>("publish_meta_errors"))(
    "rejects meta.publish = $publish when the chart is loaded [OBX-04]",
    ({ publish }) => {
      const problems = problemsOf(withA({ on: { E: { target: "b", meta: { publish } } } }));

      expect(problems).toHaveLength(1);
      expect(problems[0]).toContain("states.a.on.E[0].meta.publish");
    },
  );

  it.each(["xstate.init", "done.x", "error.x", "after.5", "done.*", "error.platform.other", " "])(
    "rejects the reserved event name '%s'",
    (name) => {
      expect(problemsOf(withA({ on: { [name]: "b" } }))).toHaveLength(1);
    },
  );

  it("reports all problems at once", () => {
    const problems = problemsOf(withA({ on: { E: "x" }, entry: 5, invoke: {}, extra: 1 }));

    expect(problems.length).toBeGreaterThan(2);
  });

  it("rejects two services with the same id that could run concurrently", () => {
    const region = { initial: "x", states: { x: { invoke: { id: "svc", src: "s" } } } };
    const inParallel = { id: "m", type: "parallel", states: { one: region, two: region } };
    const inTurn = { id: "m", initial: "one", states: { one: region, two: region } };

    expect(problemsOf(inParallel).join()).toContain("states.two.states.x.invoke[0].id");
    expect(problemsOf(inTurn)).toEqual([]);
  });
});

describe("XState v4 syntax", () => {
  it("normalises cond, internal: false and string actions to XState v5", () => {
    const chart = parseChart(
      withA({ on: { E: { target: "b", cond: "ok", internal: false, actions: "x" } } }),
    );

    expect(chart.states?.a?.on?.E).toEqual([
      { target: ["b"], guard: { type: "ok" }, actions: [{ type: "x" }], reenter: true },
    ]);
  });

  it("moves done.invoke.x and error.platform.x to the matching invoke", () => {
    const chart = parseChart(
      withA({
        invoke: { id: "x", src: { type: "work" } },
        on: { "done.invoke.x": "b", "error.platform.x": { target: "b", actions: ["log"] } },
      }),
    );

    expect(chart.states?.a?.on).toBeUndefined();
    expect(chart.states?.a?.invoke).toEqual([
      {
        id: "x",
        src: "work",
        onDone: [{ target: ["b"] }],
        onError: [{ target: ["b"], actions: [{ type: "log" }] }],
      },
    ]);
  });

  it("accepts 'after' written as a list, and treats the empty event name as 'always'", () => {
    const chart = parseChart(
      withA({
        after: [
          { delay: 1000, target: "b" },
          { delay: "later", target: "a" },
        ],
        on: { "": "b" },
      }),
    );

    expect(chart.states?.a?.after).toEqual({
      "1000": [{ target: ["b"] }],
      later: [{ target: ["a"] }],
    });
    expect(chart.states?.a?.always).toEqual([{ target: ["b"] }]);
  });

  it("assigns XState's default id to an invoke that has no id", () => {
    const chart = parseChart(withA({ invoke: [{ src: "one" }, { src: "two" }] }));

    expect(chart.states?.a?.invoke?.map(({ id }) => id)).toEqual(["0.m.a", "1.m.a"]);
  });
});

describe("malicious charts", () => {
  it("rejects nesting that would overflow the call stack", () => {
    let chart: object = {};
    for (let depth = 0; depth < 100_000; depth += 1) chart = { initial: "a", states: { a: chart } };

    expect(problemsOf(chart)).toEqual([expect.stringContaining("nested deeper than")]);
  });

  it("rejects a cyclic chart", () => {
    const chart: Record<string, unknown> = { id: "m" };
    chart.states = { a: chart };

    expect(problemsOf(chart)).toEqual([expect.stringContaining("nested deeper than")]);
  });

  it("rejects more than 2,000 states", () => {
    const names = Array.from({ length: 3_000 }, (_, at) => [`s${at}`, {}]);

    expect(problemsOf({ id: "m", initial: "s0", states: Object.fromEntries(names) })).toEqual([
      ": has more than 2000 states",
    ]);
  });

  it.each<[string, unknown]>([
    ["a key __proto__", JSON.parse('{"id":"m","states":{"__proto__":{}}}')],
    ["a function", withA({ entry: () => undefined })],
    ["not a number", { ...BASE, context: { n: Number.NaN } }],
    ["a list", [BASE]],
    ["nothing", null],
  ])("rejects %s", (_what, chart) => {
    expect(() => parseChart(chart)).toThrow(InvalidChartError);
  });

  it("cannot alter the parsed chart by mutating the input after parsing", () => {
    const context = { items: [1] };
    const chart = parseChart({ ...BASE, context });

    context.items.push(2);

    expect(chart.context).toEqual({ items: [1] });
  });
});
