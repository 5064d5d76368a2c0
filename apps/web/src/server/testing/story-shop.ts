import {
  assign,
  defineProject,
  defineSaga,
  fromXState,
  NonRetryableError,
  type Project,
} from "@sagascope/core";
import { enqueueActions, setup } from "xstate";

const FIELDS = ["order", "payment", "shipment", "basket", "manifest"];
const END = { type: "final" };

/** The subjects that order `n` uses, by machine. All orders share one manifest. */
export function orderData(n: number, basket = `customer-${n}`) {
  return {
    order: `order-${n}`,
    payment: `payment-${n}`,
    shipment: `shipment-${n}`,
    basket,
    manifest: "manifest-1",
  };
}

const to = (target: string, type: string) => ({
  target,
  actions: "keep",
  meta: { publish: { type, data: FIELDS } },
});

const machine = (id: string, states: object) => ({
  chart: { id, version: "1", context: {}, initial: "idle", states },
  logic: {
    actions: {
      keep: assign(({ event }) => {
        if (event.payload.breaks === id || event.payload[id] === "broken")
          throw new NonRetryableError(`${id} is broken`);
        return { ...event.payload };
      }),
    },
  },
});

const batch = setup({}).createMachine({
  id: "batch",
  initial: "idle",
  states: {
    idle: {
      on: {
        import: {
          target: "done",
          actions: enqueueActions(({ enqueue, event }) => {
            for (const n of event.numbers) enqueue.emit({ type: "imported", ...orderData(n) });
          }),
        },
      },
    },
    done: { type: "final" },
  },
});

const saga = (id: string) =>
  defineSaga(id)
    .step("prepare", { invoke: async () => id, pivot: true })
    .step("print", {
      async invoke() {
        if (id === "packing") throw new NonRetryableError("no postcode");
      },
    })
    .machine();

const keyed = (id: string, ...types: string[]) =>
  types.map((type) => ({ topic: "events", type, machine: id, keyFrom: `/data/${id}` }));
const external = (id: string, ...types: string[]) =>
  types.map((type) => ({ topic: "partners", type, machine: id }));

/** An order whose payment and shipment have subjects of their own, and wait for partners that pass on no ids. */
export function storyShop(): Project {
  const placed = to("paying", "order.placed");
  return defineProject({
    name: "store",
    topics: ["partners", { name: "events", onUnknown: "ignore" }],
    machines: [
      machine("order", {
        idle: { on: { place: placed, imported: placed } },
        paying: { on: { "payment.succeeded": to("paid", "order.paid") } },
        paid: { on: { "shipment.delivered": to("delivered", "order.delivered") } },
        delivered: END,
      }),
      machine("payment", {
        idle: { on: { "order.placed": to("open", "psp.authorize") } },
        open: { on: { "psp.authorized": to("done", "payment.succeeded") } },
        done: END,
      }),
      machine("shipment", {
        idle: { on: { "order.paid": to("booked", "carrier.book") } },
        booked: {
          on: {
            "carrier.delivered": to("done", "shipment.delivered"),
            "carrier.scanned": { actions: "keep" },
          },
        },
        done: END,
      }),
      machine("basket", { idle: { on: { "order.placed": to("idle", "basket.emptied") } } }),
      machine("manifest", {
        idle: { on: { "carrier.book": { actions: "keep" }, close: "closed" } },
        closed: END,
      }),
      saga("invoice"),
      saga("packing"),
      fromXState(batch, { topic: "events", emits: ["imported"] }),
    ],
    routes: [
      ...external("order", "place"),
      ...keyed("order", "imported", "payment.succeeded", "shipment.delivered"),
      ...keyed("payment", "order.placed"),
      ...external("payment", "psp.authorized"),
      ...keyed("shipment", "order.paid"),
      ...external("shipment", "carrier.delivered", "carrier.scanned"),
      ...keyed("basket", "order.placed"),
      ...keyed("manifest", "carrier.book"),
      ...["invoice", "packing"].map((id) => ({
        topic: "partners",
        type: id,
        machine: id,
        event: "sagascope.start",
      })),
      ...external("batch", "import"),
    ],
    observers: [
      { name: "carrier", topic: "partners", types: ["carrier.delivered", "carrier.scanned"] },
    ],
  });
}
