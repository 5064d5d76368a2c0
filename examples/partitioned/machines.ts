import { assign, defineMachine } from "sagascope";

interface Transfer {
  readonly to: string;
  readonly cents: number;
}

/** A transfer debits this account, and publishes the credit in the same transaction. */
export const account = defineMachine({
  types: {} as {
    context: { cents: number; lastTransfer: Transfer | null };
    events: { type: "DEPOSIT"; cents: number } | ({ type: "TRANSFER" } & Transfer);
  },
  chart: {
    id: "account",
    context: { cents: 0, lastTransfer: null },
    on: {
      DEPOSIT: { actions: "credit" },
      TRANSFER: [
        {
          guard: "isPayable",
          actions: "debit",
          meta: { publish: { type: "account.credit", dataFrom: "lastTransfer" } },
        },
        { meta: { publish: "account.declined" } },
      ],
    },
  },
  logic: {
    guards: {
      isPayable: ({ context, event: { payload } }) =>
        "to" in payload &&
        Boolean(payload.to) &&
        payload.cents > 0 &&
        payload.cents <= context.cents,
    },
    actions: {
      credit: assign({ cents: ({ context, event }) => context.cents + event.payload.cents }),
      debit: assign({
        cents: ({ context, event }) => context.cents - event.payload.cents,
        lastTransfer: ({ event }) => event.payload as Transfer,
      }),
    },
  },
});

/** An example of work that must run once per day, regardless of the number of databases. */
export const closing = defineMachine({
  types: {} as { context: Record<string, never>; events: { type: "CLOSE" } },
  chart: {
    id: "closing",
    context: {},
    initial: "due",
    states: { due: { on: { CLOSE: "closed" } }, closed: { type: "final" } },
  },
  logic: {},
});
