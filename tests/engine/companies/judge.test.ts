import { describe, expect, it } from "vitest";
import type { Answer } from "./answer.ts";
import type { Place } from "./company.ts";
import { compareVariants } from "./compare-variants.ts";
import type { Hearing } from "./hearing.ts";
import { judge } from "./judge.ts";
import type { Obstacle, Truth } from "./truth.ts";

const at = (machineId: string, subject: string): Place => ({ machineId, subject });
const [order, payment, wallet] = [at("order", "42"), at("payment", "43"), at("wallet", "7")];
/** The payment of order 41. */
const namesake = at("payment", "42");

const withheld: Obstacle = {
  kind: "withheld",
  at: payment,
  step: "settle",
  events: ["bank.settled"],
  letterIds: [],
  above: [order],
  isAwaited: true,
  isComputed: false,
};
const failing: Obstacle = { ...withheld, kind: "failing", events: [], letterIds: ["own"] };
const ahead: Obstacle = { ...failing, at: wallet, letterIds: ["shared"], isAhead: true };

const truth = (...obstacles: Obstacle[]): Truth => ({
  order,
  obstacles,
  own: [order, payment],
  carts: [],
  common: [wallet],
  foreign: [namesake],
  instances: [order, payment, wallet, namesake],
  repeats: [],
  letters: [
    { id: "own", ...payment },
    { id: "shared", ...wallet },
    { id: "foreign", ...namesake },
  ],
});

const cause = (status: string, place: Place, problem: object, more?: object) => ({
  status,
  at: place,
  problem,
  links: place === order ? [] : [{ at: order }],
  path: [],
  actions: [],
  ...more,
});
const waits = (event: string, producer = "external", place = payment, more?: object) =>
  cause("waiting", place, { kind: "awaits-event", event, producer }, more);
const replay = (letterId: string) => ({ request: { target: { letterId } } });
const stopped = (place: Place, letterId: string, more?: object) =>
  cause(
    "blocked",
    place,
    { kind: "dead-letter" },
    { letterId, actions: [replay(letterId)], ...more },
  );
const finished = cause("finished", order, { kind: "ended" });
const right = waits("bank.settled");

const LEADS: Record<string, string> = {
  finished: "order completed.",
  waiting: "payment is waiting for bank.settled.",
  blocked: "payment or wallet is paused at settle: the provider cannot serve it.",
  unknown: "order is in paying, and the cause is unknown.",
};

const answer = (...causes: { status: string }[]): Answer => ({
  diagnosis: { status: causes[0]?.status, lead: LEADS[causes[0]?.status ?? ""], causes } as never,
  instances: [order, payment, wallet],
  letterIds: [],
});
const rulesOf = (known: Truth, said: Answer) =>
  judge(known, said)
    .findings.map(({ rule }) => rule)
    .join("; ");

it("accepts the planted cause, and a finished order without one", () => {
  expect(judge(truth(withheld), answer(right))).toEqual({ findings: [], named: withheld });
  expect(rulesOf(truth(failing), answer(stopped(payment, "own")))).toBe("");
  expect(judge(truth(), answer(finished))).toEqual({ findings: [] });
});

it("lets a wait hide a premature event only while nothing ties that event to the order", () => {
  const premature: Obstacle = { ...failing, kind: "premature", at: wallet, isUnreached: true };
  expect(rulesOf(truth(withheld, { ...premature, isUntraceable: true }), answer(right))).toBe("");
  expect(rulesOf(truth(withheld, premature), answer(right))).toBe("a wait hides a failure");
});

const NOT_PLANTED = "not the planted one";
const resumeNamesake = { actions: [{ request: { target: namesake } }] };

it.each<[string, Obstacle[], Answer, string]>([
  ["no diagnosis", [], { ...answer(), diagnosis: undefined }, "no diagnosis"],
  ["a hidden failure", [failing], answer(finished), "is called finished"],
  ["an idle wallet's wait", [], answer(waits("closed", "external", wallet)), "not called finished"],
  ["another event", [withheld], answer(waits("customer.cancelled")), NOT_PLANTED],
  ["the right event in second place", [withheld], answer(waits("other"), right), NOT_PLANTED],
  [
    "a timer",
    [withheld],
    answer(cause("waiting", payment, { kind: "awaits-timer", events: [] })),
    NOT_PLANTED,
  ],
  [
    "a wait for an event that came early",
    [{ ...withheld, kind: "early" }],
    answer(right),
    NOT_PLANTED,
  ],
  ["another dead letter", [failing], answer(stopped(payment, "shared")), NOT_PLANTED],
  [
    "a missing publisher",
    [withheld],
    answer(waits("payment.completed", "none", order)),
    "no publisher",
  ],
  ["a missing link", [withheld], answer({ ...right, ...{ links: [] } }), "the chain is wrong"],
  ["a wait before a failure", [withheld, ahead], answer(right), "a wait hides a failure"],
  [
    "a namesake's failure",
    [failing],
    answer(stopped(payment, "own"), stopped(namesake, "foreign")),
    "a cause belongs to another order",
  ],
  [
    "a chain through a namesake",
    [withheld],
    answer({ ...right, ...{ links: [{ at: namesake }] } }),
    "a cause belongs to another order",
  ],
  [
    "an invented failure",
    [failing],
    answer(stopped(payment, "own"), cause("blocked", order, { kind: "stuck" })),
    "was not planted",
  ],
  [
    "an action on a namesake",
    [failing],
    answer(stopped(payment, "own", resumeNamesake)),
    "an action belongs to another order",
  ],
  [
    "a replay of a namesake's dead letter",
    [failing],
    answer(stopped(payment, "own", { actions: [replay("foreign")] })),
    "an action belongs to another order",
  ],
  [
    "a namesake in the story",
    [],
    { ...answer(finished), instances: [order, payment, namesake] },
    "another order's instance",
  ],
  [
    "a namesake's dead letter in the story",
    [],
    { ...answer(finished), letterIds: ["foreign"] },
    "another order's dead letter",
  ],
  [
    "a story without the payment",
    [],
    { ...answer(finished), instances: [order] },
    "lacks an instance",
  ],
])("rejects %s", (_title, obstacles, said, rule) => {
  expect(rulesOf(truth(...obstacles), said)).toContain(rule);
});

const amended = (said: Answer, fields: object): Answer => ({
  ...said,
  diagnosis: { ...said.diagnosis, ...fields } as never,
});

it.each([
  ["payment is waiting for bank.settled. order waits for it.", "not one short sentence"],
  [
    `payment is waiting for bank.settled${" or bank.declined".repeat(9)}.`,
    "not one short sentence",
  ],
  ["payment is waiting for bank.declined.", "does not state the planted fault"],
  ["order is waiting for bank.settled.", "does not state the planted fault"],
  ["payment could not process bank.settled.", "does not state the planted fault"],
])("rejects the lead '%s'", (lead, rule) => {
  expect(rulesOf(truth(withheld), amended(answer(right), { lead }))).toContain(rule);
});

it("requires a repeated event to be mentioned, and resolved first, without becoming the answer", () => {
  const repeat = { id: "late", ...order };
  const known = { ...truth(withheld), letters: [repeat], repeats: [repeat] };
  const mention = { lateEvents: [{ letterId: "late" }] };
  const actions = [{ kind: "resolve", ...replay("late") }];
  const letter = { status: "blocked", letterId: "late", actions };
  const rulesFor = (more: object, cause: object = letter, status = "blocked") =>
    rulesOf(
      known,
      amended(answer(right), {
        status,
        causes: [cause],
        causesWithoutLateEvents: [{ ...right, ...more }],
      }),
    );
  expect(rulesFor(mention)).toBe("");
  expect(rulesFor({})).toContain("not the repeated ones");
  for (const fault of [{ actions: [] }, { status: "waiting" }, { letterId: undefined }])
    expect(rulesFor(mention, { ...letter, ...fault })).toContain("does not unblock");
  expect(rulesFor(mention, letter, "waiting")).toContain("status blocked");
  expect(rulesFor({ ...mention, status: "blocked" })).toContain("hides a failure");
  expect(rulesOf(known, answer(stopped(order, "late")))).toContain("is a cause");
});

describe("another order's failure in a shared instance", () => {
  const said = answer(stopped(wallet, "shared"));

  it("may be named by an order that waits behind it", () => {
    expect(judge(truth(ahead), said)).toMatchObject({ findings: [], exemption: "behind" });
  });

  it("may not be named or repaired by any other order of that instance", () => {
    for (const known of [truth(), truth(withheld)]) {
      expect(rulesOf(known, said)).toContain("a cause belongs to another order");
      expect(rulesOf(known, said)).toContain("an action belongs to another order");
    }
  });

  it("may be left out only if the order has ended", () => {
    expect(rulesOf(truth(ahead), answer(finished))).toContain("is called finished");
    const verdict = judge(truth({ ...ahead, isOptional: true }), answer(finished));
    expect(verdict).toEqual({ findings: [], exemption: "notice" });
  });
});

describe("where the records cannot tell", () => {
  const computed = truth({ ...withheld, isComputed: true });

  it("accepts alternatives that include the planted event", () => {
    expect(judge(computed, answer(waits("other"), right)).exemption).toBe("alternative");
    expect(rulesOf(computed, answer(waits("other")))).toContain(NOT_PLANTED);
  });

  it("accepts a cancellation first only at a chart's last step", () => {
    const own = { ...withheld, at: order, above: [] };
    const exits = { events: own.events };
    const said = answer(waits("customer.cancelled", "external", order, { exits }));
    expect(judge(truth({ ...own, isTied: true }), said).exemption).toBe("alternative");
    expect(rulesOf(truth(own), said)).toContain(NOT_PLANTED);
  });

  it("accepts `unknown` only for computed events", () => {
    const said = answer(cause("unknown", order, { kind: "unexplained" }));
    expect(judge(computed, said)).toEqual({ findings: [], exemption: "unknown" });
    expect(rulesOf(truth(withheld), said)).toContain(NOT_PLANTED);
  });
});

it("requires choices exactly for a subject that another order has too", () => {
  const said = answer(right);
  const other = { ...namesake, diagnosis: answer(finished).diagnosis };
  const choices = [{ ...order, diagnosis: said.diagnosis }, other];
  const rulesFor = (given: Answer["choices"], known = truth(withheld)) =>
    rulesOf(known, { ...said, choices: given ?? [] });
  expect(rulesFor(choices)).toBe("");
  expect(rulesFor([])).toContain("has no choices");
  expect(rulesFor([other])).toContain("not one of the choices");
  expect(rulesFor([{ ...other, ...order }, other])).toContain("a choice differs");
  expect(rulesFor(choices, { ...truth(withheld), foreign: [] })).toContain("unambiguous");
  const unchosen = answer(stopped(namesake, "foreign")).diagnosis;
  expect(rulesOf(truth(withheld), { ...said, choices, unchosen })).toContain("offers an action");
});

it("rejects two answers about one obstacle whose chains differ", () => {
  const hearing = (said: Answer) =>
    ({
      order: { index: 0 },
      variant: {},
      truth: truth(withheld),
      answer: said,
      findings: [],
    }) as never as Hearing;
  const [long, short] = [hearing(answer(right)), hearing(answer({ ...right, ...{ links: [] } }))];
  expect(compareVariants(hearing(answer(right)), [long])).toEqual([]);
  expect(compareVariants(short, [long, short])).toHaveLength(1);
});
