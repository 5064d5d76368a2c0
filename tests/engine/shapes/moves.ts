// What the customer, the providers and an operator can do, in the same words for every shape.

import type { SuggestedRequest } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import { type Decision, FIRST_CARD, type Kind, type Mode } from "./bank.ts";
import { innermostOf, type Version } from "./shapes.ts";
import { CARD_WAIT_MS, type Shop } from "./shop.ts";

const ORDER = { machineId: "order", subject: "o-1" };

/** An event is sent only if the order waits for it, because any other would be a dead letter. */
const send = (type: string, step: string) => async (shop: Shop) => {
  const order = await shop.engine.findInstance("order", "o-1");
  if (order?.status === "active" && order.states.some((one) => one.startsWith(`steps.${step}`)))
    await shop.engine.client.send("order", "o-1", { type });
};
const mode = (kind: Kind | typeof FIRST_CARD, next: Mode) => (shop: Shop) =>
  Object.assign(shop.bank.modes, { [kind]: next });
const set = (change: Partial<Shop["world"]>) => (shop: Shop) => Object.assign(shop.world, change);
const release = (kind: Kind, decision: Decision) => (shop: Shop) => {
  const held = shop.bank.findHeld(kind);
  if (held) shop.bank.release(held, decision);
};

/** The moves of everyone but the operator. */
export const EVENTS = {
  approve: send("APPROVE", "approval"),
  pack: send("PACK", "packing"),
  deliver: send("DELIVER", "delivery"),
  return: send("RETURN", "delivery"),
  "charges work": mode("charge", "work"),
  "decline charges": mode("charge", "decline"),
  "lose charges": mode("charge", "lose"),
  "hold charges": mode("charge", "hold"),
  "refunds work": mode("refund", "work"),
  "decline refunds": mode("refund", "decline"),
  "lose refunds": mode("refund", "lose"),
  "hold refunds": mode("refund", "hold"),
  "apply charge": release("charge", "applied"),
  "refuse charge": release("charge", "refused"),
  "apply refund": release("refund", "applied"),
  "refuse refund": release("refund", "refused"),
  "refund by hand": ({ bank }) => bank.refund([...bank.payments].at(-1) ?? ""),
  "pay by hand": (shop) => shop.bank.payments.add("by hand"),
  "shipping fails": set({ canShip: false }),
  "shipping works": set({ canShip: true }),
  "wallet pays": set({ isCardDue: false }),
  "card pays": set({ isCardDue: true }),
  "the first card works": mode(FIRST_CARD, "work"),
  "decline the first card": mode(FIRST_CARD, "decline"),
  "lose the first card": mode(FIRST_CARD, "lose"),
  "hold the first card": mode(FIRST_CARD, "hold"),
  "the customer leaves": set({ isCustomerThere: false }),
  "the customer returns": set({ isCustomerThere: true }),
  "the wait for a card ends": (shop) => shop.engine.advance(CARD_WAIT_MS),
  "a card arrives unasked": (shop) =>
    shop.engine.client.send("order", "o-1", { type: "NEW_CARD", card: "late card" }),
} satisfies Record<string, (shop: Shop) => unknown>;

type Action = (shop: Shop) => Promise<SuggestedRequest | undefined> | SuggestedRequest | undefined;

const on = (target: typeof ORDER, action: InstanceAction): SuggestedRequest => ({
  kind: "instance",
  target,
  action,
});

/** The latest open dead letter of an unknown outcome; for a lookup, of any call. */
const onLetter =
  (kind: "replay" | "resolve" | "lookup", answer?: Answer): Action =>
  async (shop) => {
    const letter = (await shop.engine.openLetters()).findLast(({ reason }) =>
      kind === "lookup" ? reason !== "dead_letter_state" : reason === "unknown_outcome",
    );
    return letter && { kind, target: { letterId: letter.id }, ...(answer && { answer }) };
  };

function skipOf(target: typeof ORDER, kind: string | undefined): SuggestedRequest {
  if (kind === "request") return on(target, { kind: "send", event: "charged", payload: {} });
  return on(target, { kind: "skip", call: kind === "item" ? "charge[0]" : "charge", output: {} });
}

const skipRefund =
  (answer: Answer): Action =>
  (shop) =>
    on(shop.owner(), { kind: "skip", call: "compensate_charge", answer });

/** Return to an earlier revision at which the order entered a state; by default, the latest. */
const returnBy =
  (kind: "rewind" | "resume") =>
  (state: RegExp, index = -1): Action =>
  (shop) => {
    const rows = shop.engine.database.history.rows().filter((row) => row.machineId === "order");
    const isIn = (at: number) => rows[at]?.states.some((one) => state.test(one));
    const row = rows.filter((_, at) => isIn(at) && !isIn(at - 1)).at(index);
    return row && on(ORDER, { kind, revision: row.revision });
  };
const [rewind, resume] = [returnBy("rewind"), returnBy("resume")];
const CARD_WAIT = /^steps\.charge_wait$/;
const ANY_CARD = /^steps\.(firstCard|charge)$/;

const migrate =
  (version: Version, force = false, states?: Record<string, string>): Action =>
  (shop) => {
    shop.register(version);
    return on(ORDER, { kind: "migrate", version, force, ...(states && { states }) });
  };

/** The operator's moves that need a shape with a second card. */
export const CARD_ACTIONS = {
  "skip the wait": (shop) => on(shop.owner(), { kind: "skip", call: "charge_wait", output: {} }),
  "skip the first card": (shop) => {
    const call = innermostOf(shop.shape) === "fallback" ? "firstCard" : "charge";
    return on(shop.owner(), { kind: "skip", call, output: {} });
  },
  "rewind to the wait": rewind(CARD_WAIT),
  "rewind to the first card": rewind(ANY_CARD, 0),
  "resume from the wait": resume(CARD_WAIT),
  "resume from the first card": resume(ANY_CARD, 0),
  "migrate to plain": migrate("plain"),
  "migrate from the wait to the charge": migrate("plain", false, {
    "steps.charge_wait": "steps.charge",
  }),
  "migrate from the wait to packing": migrate("plain", false, {
    "steps.charge_wait": "steps.packing",
  }),
  "migrate from the charge to the wait": migrate("usual", false, {
    "steps.charge": "steps.charge_wait",
  }),
} satisfies Record<string, Action>;

/** The operator's moves. One that has nothing to act on returns undefined. */
export const ACTIONS = {
  /** Declare that the charge has succeeded. */
  skip: (shop) => skipOf(shop.owner(), innermostOf(shop.shape)),
  /** Declare that the order's own step has succeeded, even if it runs a child saga. */
  "skip at the top": (shop) => skipOf(ORDER, shop.shape.split(" ")[0]),
  "skip refund as kept": skipRefund("kept"),
  "skip refund as undone": skipRefund("undone"),
  "skip refund as no-effect": skipRefund("no-effect"),
  /** Refund the charge by hand, and record that. */
  record: (shop) => on(shop.owner(), { kind: "record", entry: "charge", answer: "undone" }),
  "record at the top": () => on(ORDER, { kind: "record", entry: "charge", answer: "undone" }),
  resume: () => on(ORDER, { kind: "resume" }),
  retry: (shop) => on(shop.owner(), { kind: "retry" }),
  cancel: () => on(ORDER, { kind: "compensate" }),
  undo: () => on(ORDER, { kind: "undo" }),
  terminate: () => on(ORDER, { kind: "cancel" }),
  restart: () => on(ORDER, { kind: "restart" }),
  replay: onLetter("replay"),
  lookup: onLetter("lookup"),
  "answer kept": onLetter("resolve", "kept"),
  "answer undone": onLetter("resolve", "undone"),
  "answer no-effect": onLetter("resolve", "no-effect"),
  "rewind to approval": rewind(/^steps\.approval/),
  "rewind to charge": rewind(/^steps\.(charge|pay)/),
  "rewind to packing": rewind(/^steps\.packing/),
  "rewind to refund": rewind(/^compensating\.charge/),
  "migrate to usual": migrate("usual"),
  "migrate to moved": migrate("moved"),
  "migrate to free": migrate("free"),
  "migrate to usual by force": migrate("usual", true),
  "migrate to moved by force": migrate("moved", true),
  ...CARD_ACTIONS,
  /** Only the shape `fallback` has this version. */
  "drop continueOn": migrate("strict"),
} satisfies Record<string, Action>;

export type Move = keyof typeof EVENTS | keyof typeof ACTIONS;
