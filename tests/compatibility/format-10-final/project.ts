// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import {
  defineProject,
  defineSaga,
  NonRetryableError,
  RetryPolicy,
  sagaBuilder,
} from "@sagascope/core";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS: string = process.env.SHOP_BOOKS ?? "";
/** A timeout that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;

/** How the calls end while the database is written, by order and service. */
const OUTCOMES: Readonly<Record<string, "refuse" | "lose-response" | "hang">> = {
  "paused charge": "lose-response",
  "lost charge": "lose-response",
  "packing label": "hang",
  "declined charge": "refuse",
};

interface Call {
  readonly context: { readonly input: { readonly order: string } };
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** A service that appends each call that it accepts to the books. */
const service = (name: string) => async (call: Call) => {
  const { order } = call.context.input;
  const outcome = isRelease ? OUTCOMES[`${order} ${name}`] : undefined;
  if (outcome === "refuse") throw Object.assign(new Error("insufficient funds"), { status: 402 });
  const undoes = call.stepIdempotencyKey ? ` undoes ${call.stepIdempotencyKey}` : "";
  appendFileSync(BOOKS, `${order} ${name} ${call.idempotencyKey}${undoes}\n`);
  if (outcome === "hang") await new Promise(() => {});
  if (outcome === "lose-response")
    throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
  return isRelease ? "before" : "after";
};
const undoable = (name: string) => ({ invoke: service(name), compensate: service(`undo-${name}`) });
const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 10 });

type Input = Call["context"]["input"];

const parcel = defineSaga<Input>("parcel")
  .step("box", undoable("box"))
  .step("label", undoable("label"))
  .machine();

const order = defineSaga<Input>("order")
  .step("charge", { ...undoable("charge"), retry })
  .step("pack", { invoke: parcel, input: ({ context }) => context.input })
  .waitFor("pickup", { event: "PICKED_UP", timeoutMs: DECADES_MS })
  .machine();

/** Its charge has no compensation, and its delivery is always refused. */
const gift = defineSaga<Input>("gift")
  .step("charge", { invoke: service("charge") })
  .waitFor("wrapping", { event: "WRAPPED", timeoutMs: DECADES_MS })
  .step("deliver", { invoke: () => Promise.reject(new NonRetryableError("no such address")) })
  .machine();

const ticket = sagaBuilder<Input>("ticket").step("charge", undoable("charge")).machine();

/** Its lookup confirms a refusal. */
const debit = defineSaga<Input>("debit")
  .step("charge", { ...undoable("charge"), lookup: async () => ({ found: "refused" }) })
  .machine();

/** Its bank is outside the project, and answers by events. */
const invoice = defineSaga<Input>("invoice")
  .request("charge", {
    service: "bank",
    command: "bank.charge",
    success: "bank.charged",
    failure: "bank.declined",
    timeoutMs: DECADES_MS,
    compensate: { command: "bank.refund", success: "bank.refunded", timeoutMs: DECADES_MS },
  })
  .waitFor("payment", { event: "PAID", timeoutMs: DECADES_MS })
  .machine();

export default defineProject({
  name: "shop",
  machines: [order, parcel, gift, ticket, debit, invoice],
});
