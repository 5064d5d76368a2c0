// Orders as a careless author writes them: real clients, no safety option, and one habit each.

// @ts-expect-error: node-fetch 2 has no types
import nodeFetch from "node-fetch";
import pg from "pg";
import {
  defineSaga,
  durableCall,
  fromXState,
  type MachineDefinition,
  NonRetryableError,
  sagaBuilder,
} from "sagascope";
import { fetch as undiciFetch } from "undici";
import { assign, fromPromise, setup } from "xstate";
import type { BankRequest, Operation } from "./bank.ts";

interface Reply {
  readonly ok: boolean;
  readonly status: number;
  json(): Promise<unknown>;
  arrayBuffer(): Promise<ArrayBuffer>;
}

type Fetch = (url: string, init: object) => Promise<Reply>;
type Send = () => Promise<Reply>;

export const CLIENTS = {
  "the built-in fetch": fetch,
  undici: undiciFetch,
  "node-fetch": nodeFetch,
} as Record<string, Fetch>;

/** What an author's code can reach. */
export interface Surroundings {
  readonly bankUrl: string;
  readonly pool: pg.Pool;
  /** A loopback port on which nothing listens. */
  readonly closedPort: number;
  sleep(ms: number): Promise<void>;
  /** Lets the test wait for a request that the author does not await. */
  track<Result>(request: Promise<Result>): Promise<Result>;
}

/** Turns a request into the result of a step. */
type Handling = (send: Send, surroundings: Surroundings) => unknown;

async function checked(send: Send): Promise<unknown> {
  const reply = await send();
  const body = await reply.json();
  if (reply.status === 402) throw new NonRetryableError("declined");
  if (!reply.ok) throw new Error(`the bank answered ${reply.status}`);
  return body;
}

const thenRecording =
  (record: (surroundings: Surroundings) => Promise<unknown>): Handling =>
  async (send, surroundings) => {
    await checked(send);
    await record(surroundings);
  };

interface Habit {
  readonly charge?: Handling;
  /** `absent` leaves the compensation out, and `misspelt` passes it as `compensat`. */
  readonly refund?: Handling | "absent" | "misspelt";
  readonly rounds?: number;
  /** Set if nothing is wrong with the code as long as the bank only approves and declines. */
  readonly isSound?: true;
}

const always = (handling: Handling): Habit => ({ charge: handling, refund: handling });

const returnsResponse: Handling = (send) => send();
const returnsResponses: Handling = (send) => Promise.all([send()]);
const wrapsResponse: Handling = async (send) => ({ bank: { response: await send() } });
const forgetsToAwait: Handling = (send) => ["card"].map(async () => checked(send));
const insertsInvalidRow = thenRecording(({ pool }) => pool.query("SELECT 'op_1'::int"));
const connectsToNothing = thenRecording(({ closedPort }) =>
  new pg.Client({ host: "127.0.0.1", port: closedPort }).connect(),
);

export const HABITS: Readonly<Record<string, Habit>> = {
  "throws errors": { isSound: true },
  "returns errors": { ...always((send) => checked(send).catch((error) => error)), isSound: true },
  "returns data and error": {
    ...always((send) =>
      checked(send).then(
        (data) => ({ data, error: null }),
        (error) => ({ data: null, error }),
      ),
    ),
    isSound: true,
  },
  "returns errors in a list": always((send) =>
    Promise.all([checked(send).catch((error) => error)]),
  ),
  "returns the charge's response": { charge: returnsResponse },
  "returns the refund's response": { refund: returnsResponse },
  "returns the charge's responses in a list": { charge: returnsResponses },
  "returns the refund's responses in a list": { refund: returnsResponses },
  "wraps the charge's response": { charge: wrapsResponse },
  "wraps the refund's response": { refund: wrapsResponse },
  "returns the charge's bytes": { charge: async (send) => (await send()).arrayBuffer() },
  "does not await the charge": { charge: forgetsToAwait },
  "does not await the refund": { refund: forgetsToAwait },
  "fails to record the charge": { charge: insertsInvalidRow },
  "fails to record the charge, in rounds": { charge: insertsInvalidRow, rounds: 3 },
  "cannot reach its database, in rounds": { charge: connectsToNothing, rounds: 3 },
  "has no refund": { refund: "absent" },
  "misspells compensate": { refund: "misspelt" },
};

export const FORMS = ["defineSaga", "sagaBuilder", "XState"] as const;

export interface Author {
  /** The id of the author's machine. */
  readonly id: string;
  readonly form: (typeof FORMS)[number];
  readonly habit: string;
  readonly client: string;
}

interface Input {
  readonly purchase: string;
}

interface Call {
  readonly context: { readonly input: Input };
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** How long the first attempt of the XState machine's charge takes, during which its customer can cancel. */
export const SLOW_CHARGE_MS = 5_000;

/** @throws if Sagascope refuses the definition */
export function writeOrder(author: Author, surroundings: Surroundings): MachineDefinition {
  const { charge = checked, refund = checked, rounds } = HABITS[author.habit] as Habit;
  const post = CLIENTS[author.client] as Fetch;
  const service =
    (operation: Operation, handling: Handling) =>
    async ({ context, idempotencyKey, stepIdempotencyKey }: Call) => {
      const body: BankRequest = {
        operation,
        purchase: context.input.purchase,
        chargeKey: operation === "refund" ? stepIdempotencyKey : undefined,
      };
      const headers = { "idempotency-key": idempotencyKey };
      const init = { method: "POST", headers, body: JSON.stringify(body) };
      return handling(() => surroundings.track(post(surroundings.bankUrl, init)), surroundings);
    };
  const [pay, ship] = [service("charge", charge), service("ship", checked)];
  if (author.form === "XState") return writeMachine(author.id, pay, ship, surroundings);

  const undo =
    refund === "absent"
      ? {}
      : refund === "misspelt"
        ? { compensat: service("refund", checked) }
        : { compensate: service("refund", refund) };
  const define = (author.form === "defineSaga" ? defineSaga : sagaBuilder) as typeof defineSaga;
  return define<Input>(author.id)
    .step("charge", { invoke: pay, ...undo, ...(rounds && { rounds }) } as never)
    .step("ship", { invoke: ship })
    .machine() as MachineDefinition;
}

/** A machine that its customer can cancel while it charges. It handles no error. */
function writeMachine(
  id: string,
  pay: (call: Call) => Promise<unknown>,
  ship: (call: Call) => Promise<unknown>,
  { sleep }: Surroundings,
): MachineDefinition {
  const actorOf = (service: typeof pay, delayMs: number) =>
    fromPromise<unknown, Input>(async ({ self, input }) => {
      const { idempotencyKey, attempt } = Object(durableCall(self));
      if (attempt === 1) await sleep(delayMs);
      return service({ context: { input }, idempotencyKey });
    });
  const input = ({ context }: { readonly context: Input }): Input => context;
  const machine = setup({
    types: { context: {} as Input, input: {} as Input },
    actors: { pay: actorOf(pay, SLOW_CHARGE_MS), ship: actorOf(ship, 0) },
  }).createMachine({
    id,
    context: ({ input: { purchase } }) => ({ purchase }),
    initial: "paying",
    states: {
      paying: {
        invoke: {
          src: "pay",
          input,
          onDone: {
            target: "shipping",
            actions: assign(({ event }) => ({ paid: event.output }) as never),
          },
        },
        on: { CANCEL: "cancelled" },
      },
      shipping: { invoke: { src: "ship", input, onDone: "shipped" } },
      shipped: { type: "final" },
      cancelled: { type: "final" },
    },
  });
  return fromXState(machine) as MachineDefinition;
}
