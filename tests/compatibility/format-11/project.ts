// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { appendFileSync } from "node:fs";
import { assign, defineMachine, defineProject, defineSaga, NonRetryableError } from "sagascope";

/** Whether the release is writing the fixture database. Otherwise every service succeeds. */
const isRelease: boolean = process.env.SHOP_RELEASE !== undefined;
const BOOKS: string = process.env.SHOP_BOOKS ?? "";
/** A timeout that must outlast the fixture. */
const DECADES_MS: number = 30 * 365 * 86_400_000;

/** The calls that never return while the database is written, by order and service. */
const HANGING: readonly string[] = ["packing label", "again charge", "left reserve"];

interface Input {
  readonly order: string;
}

interface Call {
  readonly context: { readonly input: Input };
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** Append a call to the books. The result is long enough to be stored only once. */
async function book(order: string, name: string, keys: Omit<Call, "context">): Promise<string> {
  const undoes = keys.stepIdempotencyKey ? ` undoes ${keys.stepIdempotencyKey}` : "";
  appendFileSync(BOOKS, `${order} ${name} ${keys.idempotencyKey}${undoes}\n`);
  if (isRelease && HANGING.includes(`${order} ${name}`)) await new Promise(() => {});
  return (isRelease ? "before " : "after ").repeat(400);
}

const service = (name: string) => (call: Call) => book(call.context.input.order, name, call);
const undoable = (name: string) => ({ invoke: service(name), compensate: service(`undo-${name}`) });

const parcel = defineSaga<Input>("parcel").step("label", undoable("label")).machine();

const order = defineSaga<Input>("order")
  .step("charge", undoable("charge"))
  .step("pack", { invoke: parcel, input: ({ context }) => context.input })
  .waitFor("pickup", { event: "PICKED_UP", timeoutMs: DECADES_MS })
  .machine();

const ticket = defineSaga<Input>("ticket").step("charge", undoable("charge")).machine();

/** Its charge has no compensation, and its delivery is always refused. */
const gift = defineSaga<Input>("gift")
  .step("charge", { invoke: service("charge") })
  .step("deliver", { invoke: () => Promise.reject(new NonRetryableError("no such address")) })
  .machine();

const closing = defineSaga<{ scheduledFor: string }>("closing")
  .step("close", { invoke: (call) => book("closing", "close", call) })
  .machine();

const room = defineMachine({
  types: {} as {
    context: { guests: number };
    events: { type: "GUEST" | "BOOK" | "LEAVE" | "PAID" };
  },
  chart: {
    id: "room",
    context: { guests: 0 },
    initial: "open",
    states: {
      open: { on: { GUEST: { actions: "count" }, BOOK: "reserving" } },
      reserving: { invoke: { src: "reserve", onDone: "unpaid" }, on: { LEAVE: "closed" } },
      unpaid: { on: { PAID: "closed" } },
      closed: { type: "final" },
    },
  },
  logic: {
    actions: { count: assign({ guests: ({ context }) => context.guests + 1 }) },
    services: { reserve: (call) => book(call.subject, "reserve", call) },
  },
});

export default defineProject({
  name: "shop",
  machines: [order, parcel, ticket, gift, closing, room],
  topics: ["events", "desk"],
  routes: ["GUEST", "BOOK", "LEAVE", "PAID"].map((type) => ({
    topic: "desk",
    type,
    machine: "room",
  })),
  keepDefaultRoutes: true,
  observers: [
    { name: "checkout", topic: "bus", types: ["cart.placed"], searchable: ["customer"] },
    { name: "courier", topic: "bus", types: ["cart.shipped"], finalTypes: ["cart.shipped"] },
  ],
  schedules: [{ name: "leap", cron: "0 0 29 2 *", machine: "closing" }],
});
