import { describe, expect, it } from "vitest";
import { asyncapiDocument } from "../../../packages/core/src/asyncapi/asyncapi-document.ts";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { readEnvelope } from "../../../packages/core/src/envelope/read-envelope.ts";
import { checkDeploy } from "../../../packages/core/src/operations/deploy/check-deploy.ts";
import { chartVersionOf } from "../../../packages/core/src/projects/chart-version.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaModelOf } from "../../../packages/core/src/sagas/saga-model.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { verifyProject } from "../../../packages/core/src/verify/verify-project.ts";
import { createProviders, HOUR_MS, refusal } from "./forward-shop.ts";

const OMITTED = /order\.(?!transition)\w+\.(completed|skipped)/;
const never = (): boolean => false;
const ignore = async (): Promise<void> => undefined;

/** A saga with every kind of step. */
function orderOf(stepEvents: boolean, shop = createProviders()) {
  return defineSaga("order", { stepEvents })
    .request("book", { service: "carrier", command: "book", success: "booked", timeoutMs: 1_000 })
    .step("charge", shop.undoable("charge"))
    .step("wrap", { ...shop.undoable("wrap"), when: never })
    .parallel("notify", {
      email: shop.undoable("email"),
      text: { ...shop.undoable("text"), when: never },
    })
    .forEach("pick", { items: () => [1, 2], ...shop.undoable("pick") })
    .sleep("rest", { durationMs: 1_000 })
    .waitFor("approve", { event: "APPROVED" })
    .waitFor("tip", { event: "TIPPED", timeoutMs: 1_000, onTimeout: "continue" })
    .step("ship", shop.final("ship"))
    .machine();
}

function projectOf(stepEvents: boolean, shop = createProviders()): Project {
  return defineProject({ name: "shop", machines: [orderOf(stepEvents, shop)] });
}

/** Run an order to its end, with a deploy after its first command. */
async function runOrder(stepEvents: boolean, { refused = "", deployed = stepEvents } = {}) {
  const shop = createProviders();
  shop.errors.set(refused, refusal);
  const first = createMemoryEngine(projectOf(stepEvents, shop));
  await first.client.start("order", "o-1");
  await first.advance(0);
  const { database, clock } = first;
  const engine = createMemoryEngine(projectOf(deployed, shop), { database, clock });
  const published = async () =>
    (await engine.inspect.events()).filter(({ direction }) => direction === "published");
  const requestid = String(
    readEnvelope((await published())[0]?.envelope ?? "").extensions.requestid,
  );
  const to = { source: "/test", subject: "o-1" };
  await engine.publish(
    "@order",
    createEnvelope({ ...to, type: "booked", extensions: { requestid } }),
    createEnvelope({ ...to, type: "APPROVED" }),
  );
  await engine.advance(HOUR_MS);
  const history = await engine.inspect.history({ machineId: "order", subject: "o-1" });
  return {
    types: (await published()).map(({ type }) => type),
    states: history.map(({ states }) => states),
    ledger: (await engine.client.get("order", "o-1"))?.ledger?.map((row) =>
      row.key === requestid ? { ...row, key: "random" } : row,
    ),
    books: shop.books(),
  };
}

describe("a saga with stepEvents: false", () => {
  it.each([
    ["completes", "", ["order.transition.completed"]],
    [
      "fails",
      "ship",
      [
        "order.ship.failed",
        "order.pick.compensated",
        "order.email.compensated",
        "order.charge.compensated",
        "order.transition.failed",
      ],
    ],
  ])(
    "%s with the same history, ledger and effects, and fewer events",
    async (_end, refused, ends) => {
      const usual = await runOrder(true, { refused });
      const types = ["book", ...ends.map((type) => expect.stringContaining(type))];
      expect(await runOrder(false, { refused })).toEqual({ ...usual, types });
    },
  );

  it("has the same model and findings, and documents only what it publishes", () => {
    const [usual, quiet] = [parseChart(orderOf(true).chart), parseChart(orderOf(false).chart)];
    expect(sagaModelOf(quiet)).toEqual(sagaModelOf(usual));
    expect(JSON.stringify(asyncapiDocument(usual))).toMatch(OMITTED);
    expect(JSON.stringify(asyncapiDocument(quiet))).not.toMatch(OMITTED);
    const findingsOf = (stepEvents: boolean): readonly string[] =>
      verifyProject(projectOf(stepEvents)).flatMap(({ findings }) =>
        findings.map(({ message }) => message),
      );
    expect(findingsOf(false)).toEqual(findingsOf(true));
  });

  it("refuses each consumer that names an omitted event", () => {
    const define = (stepEvents: boolean) =>
      defineProject({
        name: "shop",
        topics: ["events", "other"],
        machines: [
          orderOf(stepEvents),
          {
            chart: { id: "audit", initial: "open", states: { open: { on: { NOTE: {} } } } },
            logic: {},
          },
        ],
        routes: [
          { topic: "events", type: "order.charge.completed", machine: "audit", event: "NOTE" },
        ],
        relays: [
          {
            name: "crm",
            topic: "events",
            types: ["order.wrap.skipped", "order.wrap.failed"],
            publish: ignore,
          },
          { name: "all", topic: "events", publish: ignore },
          { name: "elsewhere", topic: "other", types: ["order.wrap.skipped"], publish: ignore },
        ],
        feeds: [{ name: "search", topic: "events", types: ["order.rest.completed"], sink: ignore }],
      });
    expect(() => define(true)).not.toThrow();
    expect(() => define(false)).toThrow(
      /has 3 mistakes:\n- the route to 'audit' consumes 'order.charge.completed', which saga 'order' does not publish because it has 'stepEvents: false'\n- relay 'crm' consumes 'order.wrap.skipped'.*\n- feed 'search' consumes 'order.rest.completed'/,
    );
  });
});

it.each([
  [true, undefined],
  [false, expect.stringContaining("its instances run without 'stepEvents'")],
])(
  "a running saga keeps stepEvents: %s after a deploy, and project check passes",
  async (was, expected) => {
    const inUse = { id: 1, ...chartVersionOf(orderOf(was).chart), instances: 1, examples: [] };
    const { problem, risk, warning } = checkDeploy(projectOf(!was), [inUse])[0] ?? {};
    expect({ problem, risk, warning }).toEqual({ warning: expected });
    expect(await runOrder(was, { deployed: !was })).toEqual(await runOrder(was));
  },
);

it.each(["false", 0, null])("defineSaga refuses stepEvents: %j", (stepEvents) => {
  expect(() => defineSaga("order", { stepEvents: stepEvents as never })).toThrow(
    `stepEvents must be true or false, got ${JSON.stringify(stepEvents)}`,
  );
});
