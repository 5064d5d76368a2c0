import { assign, defineProject, type MachineDefinition } from "@sagascope/core";

/** Test switches for {@link orderShop}. */
export interface OrderShop {
  cardIsDown: boolean;
}

/** Two machines in choreography: `order` waits for `payment`, whose card service can be down. */
export function orderShop(shop: OrderShop, order: Partial<MachineDefinition> = {}, version = "1") {
  const keep = assign(({ event }) => ({ ...event.payload }));
  return defineProject({
    name: "shop",
    topics: ["commands", { name: "events", onUnknown: "ignore" }],
    routes: [
      { topic: "commands", type: "place", machine: "order" },
      { topic: "commands", type: "amend", machine: "order" },
      { topic: "events", type: "order.placed", machine: "payment" },
      { topic: "events", type: "payment.captured", machine: "order" },
    ],
    machines: [
      {
        chart: {
          id: "order",
          version,
          initial: "new",
          context: { customer: null, note: null },
          states: {
            new: {
              on: {
                place: {
                  target: "open",
                  actions: ["keep"],
                  meta: { publish: { type: "order.placed" } },
                },
              },
            },
            open: {
              initial: "paying",
              on: { amend: { actions: ["keep"] }, "payment.captured": "paid" },
              states: { paying: {} },
            },
            paid: { type: "final" },
          },
        },
        logic: { actions: { keep } },
        ...order,
      },
      {
        chart: {
          id: "payment",
          version: "1",
          initial: "idle",
          states: {
            idle: { on: { "order.placed": "capturing" } },
            capturing: {
              invoke: {
                src: "capturePayment",
                onDone: { target: "captured", meta: { publish: { type: "payment.captured" } } },
              },
            },
            captured: { type: "final" },
          },
        },
        services: { capturePayment: { attemptsMax: 2, backoffMs: 5 } },
        logic: {
          services: {
            capturePayment: async () => {
              if (shop.cardIsDown) throw new Error("card answered 503, password=hunter22");
            },
          },
        },
      },
    ],
  });
}
