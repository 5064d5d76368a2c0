import { type Client, createClient, defineProject, type Engine } from "@sagascope/core";
import { labelsOf } from "@sagascope/core/internal/sagas";
import { startTestEngine } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { labelReport } from "../components/command/label-report.ts";
import { branchLines } from "../components/command/report-format.ts";
import { headlineOf } from "../components/diagnosis/cause-words.ts";
import { marksOfRun } from "../components/saga/step-marks.ts";
import { openTestDatabase, type WebTestDatabase } from "../server/testing/open-test-database.ts";
import { ROUND_ORDERS, roundOrder } from "../server/testing/round-order.ts";
import { callerAs } from "../server/trpc/testing/caller-as.ts";

vi.setConfig({ testTimeout: 90_000 });
const POLL = { timeout: 15_000, interval: 250 };
const ASKED = "A client or an operator can send it.";
const REFUSED = "after round 1 of 3 was refused (*** is declined)";

/** By subject: the diagram from `approval` on, and the banner. */
const EXPECTED: Record<keyof typeof ROUND_ORDERS, readonly [string, string]> = {
  plain: ["Skipped | Done | Done | Done", "order completed."],
  between: [
    "Skipped | Waiting after round 1 of 3 | Not started | Not started",
    `order is waiting at step chargeCard for NEW_CARD, ${REFUSED}. ${ASKED} If the step times out in 2 d, the saga fails and compensates.`,
  ],
  betweenAgain: [
    "Skipped | Waiting after round 2 of 3 | Not started | Not started",
    `order is waiting at step chargeCard for NEW_CARD, after round 2 of 3 was refused (*** is declined). ${ASKED} If the step times out in 2 d, the saga fails and compensates.`,
  ],
  secondCard: ["Skipped | Done round 2 of 3 | Done | Done", "order completed."],
  declined: [
    "Skipped | Failed round 3 of 3 | Not run | Not run",
    "order failed at step chargeCard in round 3 of 3 (*** is declined).",
  ],
  noCard: [
    "Skipped | Failed after round 1 of 3 | Not run | Not run",
    `order failed at step chargeCard (step 'chargeCard' timed out waiting for NEW_CARD), ${REFUSED}.`,
  ],
  refunded: [
    "Skipped | Undone round 2 of 3 | Failed | Not run",
    "order failed at step deliver (no route).",
  ],
  paused: [
    "Skipped | Done round 2 of 3 | Paused | Not started",
    "order has stopped at step deliver: deliver failed 3 times (address is undefined), which paused the saga. This step is the point of no return, and this or an earlier attempt may have taken effect.",
  ],
  pausedRound: [
    "Skipped | Paused round 2 of 3 | Not started | Not started",
    "order has stopped at step chargeCard in round 2 of 3: chargeCard failed 3 times (a bug), which paused the saga. The step may have taken effect.",
  ],
  retrying: [
    "Skipped | Done | Retrying | Not started",
    "order is retrying: deliver failed (down), and attempt 2 is due in 23 h.",
  ],
  bounced: ["Skipped | Done | Done | Failed, continued", "order completed."],
  askBounced: [
    "Skipped | Waiting after round 1 of 3 | Not started | Not started",
    `order is waiting at step chargeCard for NEW_CARD, ${REFUSED}. ${ASKED} If the step times out in 2 d, the saga fails and compensates.`,
  ],
  askRetrying: [
    "Skipped | Waiting after round 1 of 3 | Not started | Not started",
    `order is retrying at step chargeCard, ${REFUSED}: chargeCard_notify failed (down), and attempt 2 is due in 23 h.`,
  ],
  approval: [
    "Waiting | Not started | Not started | Not started",
    `order is waiting at step approval for APPROVE. ${ASKED} On REJECT, the saga fails and compensates. Its round 2 of 4 is due in 23 h, and the step times out only after the last.`,
  ],
  reminded: [
    "Waiting round 2 of 4 | Not started | Not started | Not started",
    `order is waiting at step approval for APPROVE in round 2 of 4. ${ASKED} On REJECT, the saga fails and compensates. Its round 3 of 4 is due in 23 h, and the step times out only after the last.`,
  ],
  lastReminder: [
    "Waiting round 4 of 4 | Not started | Not started | Not started",
    `order is waiting at step approval for APPROVE in round 4 of 4. ${ASKED} On REJECT, or if the step times out in 23 h, the saga fails and compensates.`,
  ],
  unapproved: [
    "Failed round 4 of 4 | Not run | Not run | Not run",
    "order failed at step approval in round 4 of 4 (step 'approval' timed out waiting for its event).",
  ],
};

let database: WebTestDatabase;
let engine: Engine;
let client: Client;
const api = () => callerAs("admin", database);
const keyOf = (subject: string) => ({ machineId: "order", subject });

async function shownOf(subject: string): Promise<readonly string[]> {
  const run = await api().instances.saga(keyOf(subject));
  const cause = (await api().subjects.diagnosis({ subject })).diagnosis?.causes[0];
  if (!run || !cause) return [];
  const marks = [...marksOfRun(run).values()].slice(1);
  return [
    marks.map(({ label, round }) => [label, round ?? []].flat().join(" ")).join(" | "),
    headlineOf(cause, run)
      .replace(/(in \d+ [dh]) \d+ (h|min)/, "$1")
      .replace(/has waited \d+ minutes?/, "is waiting"),
  ];
}

beforeAll(async () => {
  database = await openTestDatabase();
  engine = await startTestEngine(database, defineProject({ name: "shop", machines: [roundOrder] }));
  client = createClient({ databaseUrl: database.url });
  for (const [subject, [input, ...cards]] of Object.entries(ROUND_ORDERS)) {
    await client.start("order", subject, input);
    for (const card of cards) await client.send("order", subject, { type: "NEW_CARD", card });
  }
}, 120_000);
afterAll(async () => {
  await client.close();
  await engine.stop();
  await database.drop();
});

it.each(Object.entries(EXPECTED))("draws one step for all rounds: %s", async (subject, shown) => {
  await expect.poll(() => shownOf(subject), POLL).toEqual(shown);
});

it("shows a declined card as refused, and a round as no further attempt", async () => {
  const stepOf = async (subject: string) => (await api().instances.saga(keyOf(subject)))?.steps[2];
  expect(await stepOf("secondCard")).toMatchObject({
    attempts: 1,
    error: undefined,
    effects: [{ effect: "applied", count: 1 }],
  });
  expect(await stepOf("askBounced")).toMatchObject({
    effects: [{ effect: "refused", count: 1 }],
    awaitedEvent: "NEW_CARD",
    dueAt: expect.any(Date),
    notification: { status: "continued", error: "bounced" },
  });
  const details = await api().instances.sagaStep({ ...keyOf("refunded"), step: "chargeCard" });
  expect(details?.entries.map(({ key, effect }) => `${key} ${effect}`)).toEqual([
    "order/refunded/chargeCard/2 undone",
    "order/refunded/chargeCard/1 refused",
    "order/refunded/chargeCard_notify/1 read-only",
  ]);
  const { diagnosis } = await api().subjects.diagnosis({ subject: "paused" });
  expect(diagnosis?.inEffect.map(({ key }) => key?.replace("order/paused/", ""))).toEqual([
    "reserve/1",
    "chargeCard/2",
    "deliver/1",
  ]);
});

it("masks every round's card, but not the round of a step whose name looks secret", async () => {
  const key = keyOf("declined");
  const instance = await api().instances.get(key);
  const shown = await Promise.all([
    api().instances.saga(key),
    api().instances.sagaStep({ ...key, step: "chargeCard" }),
    api().subjects.diagnosis(key),
    api().subjects.timeline(key),
  ]);
  const text = JSON.stringify([instance, shown], (_, one) => (typeof one === "bigint" ? 0 : one));
  expect(text).not.toMatch(/visa-\d/);
  expect(JSON.stringify((await api().instances.get(keyOf("between"))).context)).toMatch(
    /"chargeCard_wait":"\d{4}-/,
  );
  expect(text).toContain('"chargeCard":{"round":3,"received":{"card":"***"}}');
});

it("words the timeline by the declared step", async () => {
  const { entries } = await api().subjects.timeline({ subject: "secondCard" });
  const titles = entries.filter(({ kind }) => kind !== "event").map(({ title }) => title);
  expect(titles).toEqual(
    expect.arrayContaining(["chargeCard was refused", "→ chargeCard (notifying)"]),
  );
  expect(titles.join()).not.toMatch(/_notify|_wait|Again/);
});

it("counts no refusal that was survived as an incident or a failed saga", async () => {
  const listed = async () => {
    const { incidents, quiet } = await api().incidents.list({});
    return [incidents, quiet].map((list) =>
      list
        .map(({ name, error, parts }) => `${name}: ${error} (${parts.map(({ count }) => count)})`)
        .sort(),
    );
  };
  await expect.poll(listed, POLL).toEqual([
    [
      "chargeCard: a bug (1)",
      "chargeCard_notify: down (1)",
      "deliver: address is undefined (1)",
      "deliver: down (1)",
    ],
    [
      "approval: timed out (1)",
      "chargeCard: *** is declined (1)",
      "chargeCard: timed out waiting for NEW_CARD (1)",
      "deliver: no route (1)",
    ],
  ]);
});

it("words the branches of a dry run by the refusal", async () => {
  const key = keyOf("pausedRound");
  const answer = await api().operations.resume({ ...key, dryRun: true });
  const { chartId = 0 } = (await api().instances.saga(key)) ?? {};
  const labels = labelsOf((await api().instances.chart({ chartId })).chart);
  const report = answer.report && labelReport(answer.report, labels);
  expect(report && branchLines(report).map(({ when, states }) => `${when}: ${states}`)).toEqual([
    "if it succeeds: deliver",
    "if it is refused and a round is left: chargeCard (notifying)",
    "otherwise, if it fails without pausing: undo reserve",
  ]);
});

it("shows an order that was cancelled between rounds as stopped at its step", async () => {
  await client.cancel("order", "between");
  await expect
    .poll(() => shownOf("between"), POLL)
    .toEqual(["Skipped | Stopped after round 1 of 3 | Not run | Not run", "order was cancelled."]);
});
