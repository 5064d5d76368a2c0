import { defineProject, fromXState } from "@sagascope/core";
import {
  assign,
  createMachine,
  fromCallback,
  fromPromise,
  raise,
  sendParent,
  sendTo,
  setup,
} from "xstate";

const oven = createMachine({
  id: "oven",
  context: ({ input }) => input as { trays: number },
  initial: "cold",
  states: {
    cold: { on: { LIGHT: "hot" } },
    hot: { entry: sendParent({ type: "LIT" }), after: { 10: "off" } },
    off: { type: "final" },
  },
  output: ({ context }) => context.trays * 12,
});

/**
 * A machine that exercises a child machine, a callback actor, a fan-out and a delayed event, and waits for `NEXT`
 * between them.
 */
export const bakery = setup({
  actors: {
    oven,
    pack: fromPromise(async ({ input }: { input: number }) => input),
    bell: fromCallback(({ receive, sendBack }) => receive(() => sendBack({ type: "RANG" }))),
  },
}).createMachine({
  id: "bakery",
  context: { rolls: 0, packed: 0, opened: new Date(0), wasLit: false },
  initial: "baking",
  states: {
    baking: {
      invoke: {
        id: "oven",
        src: "oven",
        input: { trays: 2 },
        onDone: {
          target: "ringing",
          actions: assign({ rolls: ({ event }) => Number(event.output) }),
        },
      },
      on: {
        NEXT: { actions: sendTo("oven", { type: "LIGHT" }) },
        LIT: { actions: assign({ wasLit: true }) },
      },
    },
    ringing: {
      invoke: { id: "bell", src: "bell" },
      on: { NEXT: { actions: sendTo("bell", { type: "RING" }) }, RANG: "ready" },
    },
    ready: { on: { NEXT: "packing" } },
    packing: {
      entry: assign(({ context, spawn }) => {
        for (const input of [context.rolls - 4, 4]) spawn("pack", { input });
        return {};
      }),
      on: {
        "xstate.done.actor.*": {
          actions: assign({ packed: ({ context, event }) => context.packed + event.output }),
        },
      },
      always: { guard: ({ context }) => context.packed === context.rolls, target: "closing" },
    },
    closing: { entry: raise({ type: "CLOSE" }, { delay: 10 }), on: { CLOSE: "closed" } },
    closed: { type: "final" },
  },
  output: ({ context }) => context,
});

export default defineProject({ name: "town", machines: [fromXState(bakery)] });
