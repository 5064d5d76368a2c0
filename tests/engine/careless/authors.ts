// Orders as a careless author writes them: real clients, no safety option, and one habit each.

import { initClient, initContract } from "@ts-rest/core";
import axios from "axios";
import got from "got";
import { err, ok } from "neverthrow";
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
import { z } from "zod";
import type { BankRequest, Operation } from "./bank.ts";

interface Reply {
  readonly ok: boolean;
  readonly status: number;
  json(): Promise<unknown>;
  arrayBuffer(): Promise<ArrayBuffer>;
}

type Fetch = (url: string, init: object) => Promise<Reply>;

interface Post {
  readonly url: string;
  readonly headers: Record<string, string>;
  readonly body: BankRequest;
}

/** Sends the request with the author's `fetch`, or with another client. */
type Send = <Response = Reply>(client?: (post: Post) => Promise<Response>) => Promise<Response>;

export const CLIENTS = {
  "the built-in fetch": fetch,
  undici: undiciFetch,
  "node-fetch": nodeFetch,
} as Record<string, Fetch>;

const contract = initContract();
const route = { method: "POST", path: "/", body: contract.type(), responses: {} } as const;

/** Clients that parse the response, set to resolve for every status. */
const PARSING_CLIENTS: Record<string, (post: Post) => Promise<unknown>> = {
  axios: ({ url, headers, body }) =>
    axios.post(url, body, { headers, proxy: false, validateStatus: null }),
  got: ({ url, headers, body }) =>
    got.post(url, { headers, json: body, responseType: "json", throwHttpErrors: false }),
  "ts-rest": ({ url, headers, body }) =>
    initClient({ post: route }, { baseUrl: url, baseHeaders: headers }).post({ body } as never),
  // The real package needs its code generator installed. These are the fields that it resolves with.
  "hey-api": async ({ url, headers, body }) => {
    const request = new Request(url, { method: "POST", headers, body: JSON.stringify(body) });
    const response = await fetch(request);
    return { [response.ok ? "data" : "error"]: await response.json(), request, response };
  },
};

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
  /** Makes the refund name its charge by this id, instead of the charge's key. */
  readonly chargeIdOf?: (call: Call) => string | undefined;
  /** Makes the charge depend on the total of a basket whose getter has a bug. */
  readonly hasBrokenBasket?: true;
  /** Set if nothing is wrong with the code as long as the bank only approves and declines. */
  readonly isSound?: true;
  /** Set if nothing is wrong with the code as long as the bank only approves. */
  readonly isSoundOnSuccess?: true;
}

const always = (handling: Handling): Habit => ({ charge: handling, refund: handling });

/** Reports a failure in the result, instead of throwing. */
const returning = (
  onSuccess: (data: unknown) => unknown,
  onFailure: (error: Error) => unknown,
): Habit => ({ ...always((send) => checked(send).then(onSuccess, onFailure)), isSound: true });

class Basket {
  readonly prices = [{ cents: 900 }, null];
  get cents(): number {
    return this.prices.reduce((sum, price) => sum + (price as { cents: number }).cents, 0);
  }
}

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
  "returns data and error": returning(
    (data) => ({ data, error: null }),
    (error) => ({ data: null, error }),
  ),
  "returns ok and error": returning(
    (value) => ({ ok: true, value }),
    (error) => ({ ok: false, error }),
  ),
  "returns neverthrow's results": returning(ok, err),
  "returns a safeParse of the response": {
    ...always(async (send) => z.object({ id: z.string() }).safeParse(await (await send()).json())),
    isSoundOnSuccess: true,
  },
  "returns the charge with a later refusal": {
    charge: async (send) => ({
      charge: await checked(send),
      error: new NonRetryableError("the receipt has no address"),
    }),
    rounds: 3,
  },
  ...Object.fromEntries(
    Object.entries(PARSING_CLIENTS).map(([name, client]) => [
      `returns the responses of ${name}`,
      { ...always((send) => send(client)), isSoundOnSuccess: true },
    ]),
  ),
  "refunds by the id in its result": { chargeIdOf: ({ result }) => result?.id },
  "refunds by the id in its context": { chargeIdOf: ({ context }) => context.results?.charge?.id },
  "charges by a getter that throws": { hasBrokenBasket: true },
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
  /** Set if the XState machine takes every error of its charge for a decline. */
  readonly hasOnError?: true;
}

interface Input {
  readonly purchase: string;
}

interface Call {
  readonly context: {
    readonly input: Input;
    readonly results?: { readonly charge?: { readonly id: string }; readonly basket?: Basket };
  };
  readonly result?: { readonly id: string } | undefined;
  readonly idempotencyKey: string;
  readonly stepIdempotencyKey?: string | undefined;
}

/** How long the first attempt of the XState machine's charge takes, during which its customer can cancel. */
export const SLOW_CHARGE_MS = 5_000;

/** @throws if Sagascope refuses the definition */
export function writeOrder(author: Author, surroundings: Surroundings): MachineDefinition {
  const habit = HABITS[author.habit] as Habit;
  const { charge = checked, refund = checked, rounds, chargeIdOf, hasBrokenBasket } = habit;
  const withFetch = ({ url, headers, body }: Post) =>
    (CLIENTS[author.client] as Fetch)(url, { method: "POST", headers, body: JSON.stringify(body) });
  const chargeOf = (call: Call) =>
    chargeIdOf ? { chargeId: chargeIdOf(call) } : { chargeKey: call.stepIdempotencyKey };
  const service = (operation: Operation, handling: Handling) => async (call: Call) => {
    const { purchase } = call.context.input;
    const post: Post = {
      url: surroundings.bankUrl,
      headers: { "idempotency-key": call.idempotencyKey },
      body: { operation, purchase, ...(operation === "refund" && chargeOf(call)) },
    };
    const send = (client = withFetch) => surroundings.track(client(post));
    return handling(send as Send, surroundings);
  };
  const [pay, ship] = [service("charge", charge), service("ship", checked)];
  if (author.form === "XState") return writeMachine(author, pay, ship, surroundings);

  const undo =
    refund === "absent"
      ? {}
      : refund === "misspelt"
        ? { compensat: service("refund", checked) }
        : { compensate: service("refund", refund) };
  const define = (author.form === "defineSaga" ? defineSaga : sagaBuilder) as typeof defineSaga;
  const empty = define<Input>(author.id);
  const basket = { invoke: async () => new Basket(), readOnly: true } as const;
  const when =
    hasBrokenBasket && (({ context }: Call) => Number(context.results?.basket?.cents) > 0);
  return ((when ? empty.step("basket", basket) : empty) as typeof empty)
    .step("charge", {
      invoke: pay,
      ...undo,
      ...(rounds && { rounds }),
      ...(when && { when }),
    } as never)
    .step("ship", { invoke: ship } as never)
    .machine() as MachineDefinition;
}

/** A machine that its customer can cancel while it charges. */
function writeMachine(
  { id, hasOnError }: Author,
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
          ...(hasOnError && { onError: "declined" }),
        },
        on: { CANCEL: "cancelled" },
      },
      shipping: { invoke: { src: "ship", input, onDone: "shipped" } },
      shipped: { type: "final" },
      declined: { type: "final" },
      cancelled: { type: "final" },
    },
  });
  return fromXState(machine) as MachineDefinition;
}
