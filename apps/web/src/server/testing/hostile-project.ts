import { assign, defineProject } from "@sagascope/core";
import { sized } from "../../../../../packages/core/src/testing/fixtures/soak.ts";

/** How many of the latest numbers a basket keeps in its context. */
export const NUMBERS_KEPT: number = sized(3, 60);

/** Values for the valid parts of hostile envelopes. Every type except the last has a route. */
export const HOSTILE_NAMES = {
  types: ["shop.add", "shop.add", "shop.throw", "shop.nobody"],
  subjects: ["h-1", "h-2", "h-3", "<b>h</b>", "'; --"],
};

/** A basket machine that records any payload, with one event that always throws. */
export const hostileProject = defineProject({
  name: "hostile",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [
    { topic: "commands", type: "shop.add", machine: "basket", event: "ADD" },
    { topic: "commands", type: "shop.throw", machine: "basket", event: "THROW" },
  ],
  machines: [
    {
      chart: {
        id: "basket",
        version: "1",
        initial: "open",
        context: { numbers: [], last: null },
        states: { open: { on: { ADD: { actions: ["add"] }, THROW: { actions: ["throw"] } } } },
      },
      attemptsMax: 1,
      logic: {
        actions: {
          add: assign(({ context, event }) => ({
            numbers: [...context.numbers, event.payload?.number ?? 0].slice(-NUMBERS_KEPT),
            last: event.payload ?? null,
          })),
          throw: assign(({ event }) => {
            throw new Error(`cannot take ${JSON.stringify(event.payload)?.slice(0, 200)}`);
          }),
        },
      },
    },
  ],
});
