// A project written for the release that produced this folder's database dump. It must keep working unchanged.
import { assign, defineProject, sagaBuilder } from "@sagascope/core";

/** Set while the fixture database is being written: the bank does not respond and the ledger throws. */
const isBroken: boolean = process.env.LOANS_BROKEN === "1";
const CENTURY_MS = 3_153_600_000_000;

const loan = sagaBuilder("loan", { startEvent: "START" })
  .step("score", { invoke: "score" })
  .step("pay", { invoke: "pay" });

export default defineProject({
  name: "loans",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [
    { topic: "commands", type: "apply", machine: "loan", event: "START" },
    { topic: "commands", type: "book", machine: "ledger" },
    { topic: "commands", type: "soon", machine: "reminder" },
    { topic: "commands", type: "late", machine: "reminder" },
  ],
  feeds: [{ name: "archive", topic: "commands", sink: async () => {} }],
  machines: [
    {
      chart: loan.build(),
      logic: {
        ...loan.logic(),
        services: {
          score: async () => (isBroken ? "scored by the release" : "scored again"),
          pay: async ({ idempotencyKey }) => (isBroken ? new Promise(() => {}) : idempotencyKey),
        },
      },
    },
    {
      chart: {
        id: "ledger",
        initial: "open",
        context: { entries: [] },
        states: { open: { on: { book: { actions: ["book"] } } } },
      },
      attemptsMax: 1,
      receiptTtlMs: null,
      logic: {
        actions: {
          book: assign(({ context, event }) => {
            const { amount, password } = event.payload;
            if (isBroken && password !== undefined) throw new Error("the ledger is locked");
            return { entries: [...context.entries, password ?? amount] };
          }),
        },
      },
    },
    {
      chart: {
        id: "reminder",
        initial: "idle",
        states: {
          idle: { on: { soon: "soon", late: "late" } },
          soon: { after: { 60000: "sent" } },
          late: { after: { [CENTURY_MS]: "sent" } },
          sent: { type: "final" },
        },
      },
      logic: {},
    },
  ],
});
