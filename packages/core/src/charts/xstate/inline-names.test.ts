import { transformSync } from "esbuild";
import { describe, expect, it } from "vitest";
import * as xstate from "xstate";
import { fromXState } from "../../projects/from-xstate.ts";
import { keyOf } from "../../stores/memory/table.ts";
import { deploy, objections, sent, started } from "../../testing/fixtures/sagas/deploy-machine.ts";
import { compareFingerprints, fingerprintOf } from "./fingerprint.ts";

function evaluate(source: string, minify: boolean) {
  const holder: { make?: (library: typeof xstate) => xstate.AnyStateMachine } = {};
  new Function("holder", transformSync(`holder.make = ${source}`, { minify }).code)(holder);
  return holder.make as NonNullable<typeof holder.make>;
}

const SOURCE = `({ createMachine, and, not, setup, fromPromise }) => {
  function isSigned({ event }) { return event.signed; }
  function isPaid({ event }) { return event.amount >= 100; }
  const isLate = ({ event }) => event.late;
  function notify({ event }) { return "mail to " + event.to; }
  function archive({ event }) { return event.folder; }
  const child = createMachine({ id: "child", on: { X: { guard: isPaid } } });
  const mail = { src: fromPromise(async ({ input }) => input?.mail) };
  const bill = { src: fromPromise(async ({ input }) => input?.bill) };
  return setup({ actors: { child }, guards: { named: () => true } }).createMachine({
    id: "m", initial: "open", invoke: { src: "child" },
    states: {
      open: {
        on: {
          SIGN: { guard: isSigned, target: "signed", actions: [notify, archive] },
          PAY: { guard: isPaid }, RESIGN: { guard: isSigned },
          BOTH: { guard: and([isSigned, not(isLate), "named"]) },
        },
      },
      signed: { entry: [notify, archive] },
      sending: { invoke: [mail, bill] },
    },
  });
}`;

const build = (minify: boolean, source = SOURCE) => fromXState(evaluate(source, minify)(xstate));

/** Start an engine whose stored charts have no fingerprints, as releases before 0.3 left them. */
async function storedByRelease() {
  const engine = await started(build(false));
  for (const { fingerprints: _none, ...row } of engine.database.charts.rows())
    engine.database.charts.put(keyOf(row.id), row);
  return engine;
}

describe("deploying a build with different minification", () => {
  it.each([false, true])("keeps instances running (first build minified: %s)", async (minify) => {
    const first = await started(build(minify));
    expect(objections(build(!minify), first)).toEqual({});
    const next = deploy(build(!minify), first);
    expect(await sent(next, "SIGN", { signed: true })).toMatchObject({ value: "signed" });
    expect(await next.inspect.effects()).toMatchObject(Array(4).fill({ status: "done" }));
  });

  it("keeps running instances whose chart was stored without function fingerprints, and warns that the functions could not be compared", async () => {
    const first = await storedByRelease();
    expect(objections(build(true), first)).toEqual({
      warning: expect.stringContaining("'isSigned'"),
      unchecked: expect.stringContaining("'inline@sending.invoke[0]', 'inline@sending.invoke[1]'"),
    });
    const next = deploy(build(true), first);
    expect(await sent(next, "SIGN", { signed: true })).toMatchObject({ value: "signed" });
  });

  it("keeps instances running if the minifier inlined a function, unless the function's code changed", async () => {
    const inlined = (field: string) =>
      SOURCE.replace("PAY: { guard: isPaid", `PAY: { guard: ({ event }) => event.${field} >= 100`);
    expect(objections(build(false), await started(build(true, inlined("amount"))))).toEqual({});
    expect(objections(build(false), await started(build(true, inlined("tip"))))).toHaveProperty(
      "problem",
    );
  });

  it("does not report a new context field when the context function is unchanged", async () => {
    const source = `({ createMachine }) => createMachine({ id: "m", context: (args) => ({ order: args.input }) })`;
    expect(objections(build(false, source), await started(build(true, source)))).toEqual({});
  });

  it("raises no warning if the unminified build was redeployed first to store its function fingerprints", async () => {
    expect(objections(build(true), deploy(build(false), await storedByRelease()))).toEqual({});
  });

  it.each([
    [
      "swapped guards",
      SOURCE.replace(/(?<=guard: )is\w+/g, (name) => (name === "isPaid" ? "isSigned" : "isPaid")),
    ],
    ["swapped actions", SOURCE.replace("[notify, archive]", "[archive, notify]")],
    ["swapped promises", SOURCE.replace("[mail, bill]", "[bill, mail]")],
    ["another property", SOURCE.replace("event.signed", "event.approved")],
    ["another limit", SOURCE.replace(">= 100", ">= 500")],
    ["another comparison", SOURCE.replace(">= 100", "< 100")],
    ["a negation", SOURCE.replace("event.signed", "!event.signed")],
    ["another condition", SOURCE.replace("event.signed", "event.signed || event.forced")],
    ["another guard in a child", SOURCE.replace("X: { guard: isPaid", "X: { guard: isLate")],
    ["another guard in and()", SOURCE.replace("not(isLate)", "not(isPaid)")],
  ])("still detects %s", async (_change, source) => {
    expect(objections(build(true, source), await started(build(false)))).toEqual({
      problem: expect.stringMatching(/has been replaced by another|has moved to/),
    });
  });

  it.each([
    [true, SOURCE.replace("RESIGN: { guard: isSigned", "RESIGN: { guard: isPaid")],
    [false, SOURCE.replace("PAY: { guard: isPaid", "PAY: { guard: isLate")],
    [false, SOURCE.replace("PAY: { guard: isPaid", "PAY: { guard: () => false")],
    [true, SOURCE.replace('"named"])', "isPaid])")],
  ])(
    "still detects a replaced guard in a chart stored without fingerprints (%#)",
    async (minify, source) => {
      expect(objections(build(minify, source), await storedByRelease())).toHaveProperty("problem");
    },
  );
});

it.each([
  "({ context: { total, limit = 5 }, event }) => total + event['amount'] > limit * 1000",
  "function check({ context }) { if (!context.user) { return false; } else { return context.user.age >= 18; } }",
  "({ context }) => context.at + 5 * 60 * 1000 < Date.now() /* it's late */ && context.max !== Infinity",
  "({ event }) => typeof event.id === 'undefined' || event.id === null || event.id === undefined",
  "({ event }) => !(event.kind === 'caf\\u00e9') && /^a\"[/]\\d+$/.test(event.code) && 0.5 < event.rate",
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the string is JavaScript source text that contains a template literal
  "async ({ context }) => { const url = `/orders/${context.id}\\n`; let a = 1, b = 2; await fetch(url, { method: 'POST', a, b, keepalive: true }); }",
  "({ context }) => { for (const item of context.items) { if (item.count <= 0) return true; } return false; }",
])("a function keeps its fingerprint when it is minified: %s", (source) => {
  const [plain, minified] = [evaluate(source, false), evaluate(source, true)];
  expect(compareFingerprints(fingerprintOf(plain), fingerprintOf(minified))).toBe("same");
});
