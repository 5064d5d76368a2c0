import { expect, it, onTestFinished } from "vitest";
import { incidentReading } from "../../../packages/core/src/alerts/incident-reading.ts";
import { adviceText, adviseOn } from "../../../packages/core/src/dead-letters/advise.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { findShownLetter } from "../../../packages/core/src/stores/postgres/dead-letters/show-letter.ts";
import { readIncidents } from "../../../packages/core/src/stores/postgres/incidents/read-incidents.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createProvider, orderOf, startOrder, WAIT_MS } from "../missed-events/payment-shop.ts";
import { openShop } from "../pending/shop.ts";
import { openPostgresBackend } from "../simulation/postgres-backend.ts";
import { openPayouts } from "./second-starts.contract.ts";

const HOUR_MS = 3_600_000;

async function open() {
  const backend = await openPostgresBackend();
  onTestFinished(backend.close);
  const sql = fromPgPool(backend.pool);
  /** What the first open dead letter's page, its incident and its alert are given. */
  async function read() {
    const letter = await findShownLetter(sql, (await backend.openLetters())[0]?.id ?? "");
    const { incidents } = await readIncidents(sql, undefined, new Date(), (_name, run) => run());
    const incident = incidents.find(({ parts }) => parts[0]?.kind === "letters");
    if (!letter || !incident) throw new Error("no dead letter is open");
    const advice = adviseOn(letter, letter.standing);
    return { letter, advice, part: incident.parts[0], alert: incidentReading(incident).facts };
  }
  return { backend, read };
}

it("advises replaying a late event everywhere once its saga has been restarted", async () => {
  const { backend, read } = await open();
  const order = defineSaga("order").waitFor("payment", { event: "PAID", timeoutMs: HOUR_MS });
  const shop = await openShop(backend, order.machine());
  const subjects = ["o-1", "o-2", "o-3"];
  for (const subject of subjects) await shop.client.start("order", subject, {});
  await shop.pass();
  await shop.pass(2 * HOUR_MS);
  for (const subject of subjects) await shop.client.send("order", subject, { type: "PAID" });
  await shop.pass();
  const restart = async (subject: string) => {
    const target = { machineId: "order", subject };
    const by = { project: "shop", actor: "operator", reason: "paid late", dryRun: false };
    await backend.request({ ...by, kind: "instance", target, action: { kind: "restart" } });
    await shop.pass();
  };
  expect(await read()).toMatchObject({
    advice: { actions: [{ kind: "resolve" }] },
    part: { count: 3, standing: { kind: "past" }, mayDiffer: false },
    alert: {
      harm: "unused-event",
      action: expect.stringContaining("Resolving discards the event"),
    },
  });

  await restart("o-2");
  expect((await read()).part).toMatchObject({ standing: { kind: "ready" }, mayDiffer: true });

  for (const subject of ["o-1", "o-3"]) await restart(subject);
  const { advice, part, alert } = await read();
  expect(advice.actions.map(({ kind }) => kind)).toEqual(["replay", "resolve"]);
  expect(part).toMatchObject({ standing: { kind: "ready" }, mayDiffer: false });
  expect(alert).toMatchObject({ harm: "dead-letter", action: adviceText(advice) });
  const { diagnosis } = await backend.diagnose("o-1");
  expect(diagnosis?.causes[0]?.actions.map(({ kind }) => kind)).toEqual(["replay", "resolve"]);
});

it("advises retrying a chart's failed call while its instance waits for it", async () => {
  const { backend } = await open();
  const charging = { invoke: { src: "charge", onDone: "paid" } };
  const shop = await openShop(backend, {
    chart: {
      id: "order",
      context: { input: null },
      initial: "charging",
      states: { charging, paid: { type: "final" } },
    },
    logic: { services: { charge: () => Promise.reject(new NonRetryableError("declined")) } },
  } as never);
  await shop.client.start("order", "o-1", {});
  await shop.pass();
  await shop.pass(HOUR_MS);
  const [{ id = "" } = {}] = await backend.openLetters();
  const letter = await findShownLetter(fromPgPool(backend.pool), id);

  expect(letter).toMatchObject({ reason: "max_attempts", standing: { kind: "ready" } });
  expect(letter && adviseOn(letter, letter.standing).actions[0]?.kind).toBe("replay");
});

it("names the fields in which a second start differs, and nothing inside a masked one", async () => {
  const { backend, read } = await open();
  const shop = await openPayouts(backend);
  await shop.publish({ cents: 1, password: { "first-key": 1 }, to: { city: "Linz", zip: 1 } });
  await shop.pass();
  await shop.publish({
    cents: 1,
    password: { "second-key": 1 },
    to: { city: "Graz", zip: 1 },
    gift: null,
  });
  await shop.pass();
  const { letter, advice } = await read();
  const { diagnosis } = await backend.diagnose("o-1");
  for (const text of [adviceText(advice), diagnosis?.summary])
    expect(text).toContain("which differs in password, to.city, gift.");
  expect(JSON.stringify([letter, diagnosis])).not.toMatch(/first-key|second-key|Linz/);
});

it.each([
  ["equal data", { cents: 5, password: "hunter-one" }, "equal", "this is a repeat"],
  ["other data", { cents: 6, password: "hunter-one" }, "different", "but with other data"],
  ["another masked value", { cents: 5, password: "hunter-two" }, "different", "not a repeat"],
  ["no earlier event", undefined, "none", "has taken no event of this type"],
])("says whether a late event is a repeat: %s", async (_how, first, earlierEvents, text) => {
  const { backend, read } = await open();
  const order = defineSaga("order")
    .waitFor("approval", { event: "APPROVE", timeoutMs: HOUR_MS })
    .waitFor("payment", { event: "PAID", timeoutMs: HOUR_MS });
  const shop = await openShop(backend, order.machine());
  await shop.client.start("order", "o-1", {});
  // The first payment is deferred until the approval.
  if (first) await shop.client.send("order", "o-1", { type: "PAID", payload: first });
  await shop.client.send("order", "o-1", { type: "APPROVE" });
  await shop.pass();
  await shop.pass(2 * HOUR_MS);
  const payload = { password: "hunter-one", cents: 5 };
  await shop.client.send("order", "o-1", { type: "PAID", payload });
  await shop.pass();

  const found = await read();
  expect(found).toMatchObject({
    letter: { standing: { kind: "past", earlierEvents } },
    part: { standing: { earlierEvents } },
  });
  expect(adviceText(found.advice)).toContain(text);
  expect(found.alert.action).toBe(adviceText(found.advice));
  const { diagnosis } = await backend.diagnose("o-1");
  const verdict = earlierEvents === "equal" ? "is probably a repeat" : "is not a repeat";
  if (first) expect(diagnosis?.summary).toContain(verdict);
  expect(JSON.stringify([found, diagnosis])).not.toContain("hunter");
});

it.each([
  ["a double click", [undefined, undefined], 1],
  ["two events with ids", ["a", "b"], 2],
])(
  "does not call a deferred event that was never used a repeat, of itself or of its twin: %s",
  async (_what, ids, count) => {
    const { backend, read } = await open();
    const order = defineSaga("order")
      .waitFor("approval", { event: "APPROVE", timeoutMs: HOUR_MS })
      .waitFor("payment", { event: "PAID", timeoutMs: HOUR_MS });
    const shop = await openShop(backend, order.machine());
    await shop.client.start("order", "o-1", {});
    for (const id of ids) await shop.client.send("order", "o-1", { type: "PAID" }, { id });
    await shop.pass();
    await shop.pass(2 * HOUR_MS);
    expect(await read()).toMatchObject({
      letter: { reason: "unused_event", standing: { earlierEvents: "none" } },
      part: { count, standing: { earlierEvents: "none" } },
    });
  },
);

it.each([
  ["p-1", "equal"],
  ["p-2", "different"],
])(
  "compares the late payment %s with one that was kept until the start",
  async (payment, earlierEvents) => {
    const { backend, read } = await open();
    const order = defineSaga("order").waitFor("payment", { event: "PAID", timeoutMs: HOUR_MS });
    const shop = await openShop(backend, order.machine());
    await shop.client.send("order", "o-1", { type: "PAID", payment: "p-1" }, { id: "a" });
    await shop.pass();
    await shop.client.start("order", "o-1", {});
    await shop.client.send("order", "o-1", { type: "PAID", payment }, { id: "b" });
    await shop.pass();
    expect(await read()).toMatchObject({
      letter: { reason: "unused_event", standing: { earlierEvents } },
    });
  },
);

it.each([
  ["with a compensation", "p-1", true],
  ["without a compensation", "p-1", true],
  ["with a compensation", "p-2", false],
])(
  "connects a payment without an id before the start with a late one, for a wait %s: %s",
  async (wait, late, isEqual) => {
    const { backend } = await open();
    const options = wait.startsWith("without") ? { wait: { compensate: undefined } } : {};
    const shop = await openShop(backend, orderOf(createProvider(), options));
    const pay = async (payment: string) => {
      await shop.client.send("order", "o-1", { type: "PAID", payment }).catch(() => undefined);
      await shop.pass();
    };
    await pay("p-1");
    await shop.start();
    await shop.pass(2 * HOUR_MS);
    await pay(late);

    const letters = await backend.openLetters();
    expect(letters).toHaveLength(2);
    for (const { id } of letters) {
      const letter = await findShownLetter(fromPgPool(backend.pool), id);
      const text = letter ? adviceText(adviseOn(letter, letter.standing)) : "";
      expect(text.includes("Another dead letter"), text).toBe(isEqual);
      if (isEqual) expect(text).not.toContain("not a repeat");
    }
    const { summary = "" } = (await backend.diagnose("o-1")).diagnosis ?? {};
    expect(summary.includes("Another dead letter"), summary).toBe(isEqual && !options.wait);
  },
);

it.each([
  ["missed by the restarted saga", false],
  ["unused, before the saga was restarted", true],
])(
  "offers no replay of a copy of a refunded payment that was %s",
  async (_how, isBeforeRestart) => {
    const { backend } = await open();
    const provider = createProvider();
    provider.faults.set("ship", "refused");
    const shop = await startOrder(backend, orderOf(provider));
    await shop.pay("p-1");
    if (isBeforeRestart) await shop.pay("p-1", "sent again");
    await shop.operate({ kind: "restart" });
    if (!isBeforeRestart) await shop.pass(WAIT_MS).then(() => shop.pay("p-1", "sent again"));

    const { summary, causes = [] } = (await backend.diagnose("o-1")).diagnosis ?? {};
    expect(causes.flatMap(({ actions }) => actions.map(({ kind }) => kind))).toEqual(["resolve"]);
    expect(summary).toContain("may be a repeat");
    expect((await shop.onLetter("replay")).refusals).toHaveLength(1);
  },
);

it("offers to refund an early payment that its failed saga never took", async () => {
  const { backend } = await open();
  const shop = await startOrder(backend, orderOf(createProvider(), { hasApproval: true }));
  await shop.pay("p-1");
  await shop.send({ type: "DENIED" });
  const { summary, causes = [] } = (await backend.diagnose("o-1")).diagnosis ?? {};
  expect([causes[0]?.actions[0]?.kind, summary?.includes("repeat")]).toEqual(["replay", false]);
});

it("warns everywhere that cancelling a paused order leaves its doubtful charge", async () => {
  const { backend, read } = await open();
  const order = defineSaga("order").step("charge", {
    invoke: () => Promise.reject(Object.assign(new Error("hang up"), { code: "ECONNRESET" })),
    compensate: () => Promise.resolve(),
    retry: new RetryPolicy({ maxAttempts: 1 }),
    pauseOn: "any-error",
  });
  const shop = await openShop(backend, order.machine());
  await shop.client.start("order", "o-1", {});
  await shop.pass();
  const { advice, alert } = await read();
  const { diagnosis } = await backend.diagnose("o-1");
  const warning = "Cancelling does not compensate an attempt whose outcome is unknown";
  expect(alert.harm).toBe("paused-in-doubt");
  for (const text of [adviceText(advice), alert.action]) expect(text).toContain(warning);
  expect(diagnosis?.causes[0]?.actions.at(-1)).toMatchObject({
    kind: "compensate",
    warning: `${warning}.`,
  });
});
