// Orders whose payments and refunds finish later. `TEST_RELEASE=2` adds a step.
import { env } from "node:process";
import {
  defineProject,
  defineSaga,
  type LookupResult,
  NonRetryableError,
  PendingError,
  type ServiceCall,
  sagaBuilder,
} from "@sagascope/core";

/** The customers who do not abandon their payment finish it much sooner. */
const ABORT_AFTER_MS = 15_000;
const DAY_MS = 86_400_000;

/** The input of an order and of its payment. */
export type Purchase = { readonly order: string; readonly lines: readonly string[] };

/** What the bank receives. */
export interface BankRequest {
  readonly saga: string;
  readonly subject: string;
  readonly order: string;
  readonly key: string;
}

type Call = Pick<ServiceCall, "machineId" | "subject" | "idempotencyKey" | "signal"> & {
  readonly context: { readonly input: Purchase };
};
type Receipt = { readonly id: string };

async function post(path: string, call: Call): Promise<LookupResult<Receipt>> {
  const { machineId: saga, subject, idempotencyKey: key, context, signal } = call;
  const request: BankRequest = { saga, subject, order: context.input.order, key };
  const init = { method: "POST", body: JSON.stringify(request), signal };
  return (await (await fetch(`${env.TEST_SERVICES_URL}/${path}`, init)).json()) as never;
}

const send = (path: string) => async (call: Call) => {
  const answer = await post(path, call);
  if (answer.found === "applied") return answer.result;
  throw answer.found === "pending"
    ? new PendingError(answer.data)
    : new NonRetryableError("declined");
};
const lookup = (call: Call) => post("lookup", call);
const once = (path: string) => ({ invoke: send(path), lookup });
const undoable = (path: string, undo: string) => ({
  ...once(path),
  compensate: send(undo),
  compensateLookup: lookup,
});

const payment = defineSaga<Purchase>("payment")
  .step("screen", { invoke: async () => ({ score: 7 }), readOnly: true })
  .step("charge", {
    ...undoable("charge", "refund"),
    pendingMs: DAY_MS,
    compensatePendingMs: DAY_MS,
    abortAfterMs: ABORT_AFTER_MS,
    abort: (call) => post("abort", call),
    limit: { concurrency: 20 },
  })
  .machine();

function orderOf(version: string) {
  const shipped = defineSaga<Purchase>("order", { version })
    .forEach("reserve", {
      items: ({ context }) => context.input.lines,
      concurrency: 2,
      ...undoable("reserve", "release"),
    })
    .parallel("checkout", {
      pay: { invoke: payment, input: ({ context }) => context.input },
      insure: undoable("insure", "uninsure"),
    })
    .step("ship", { ...once("ship"), pivot: true });
  return (version === "1" ? shipped : shipped.step("mail", { invoke: async () => null })).machine();
}

const order =
  env.TEST_RELEASE === "2" ? { ...orderOf("2"), previous: [orderOf("1")] } : orderOf("1");

/** Its request outlasts its timeout, as with a client that takes no signal. */
const impatient = sagaBuilder<Purchase>("impatient")
  .step("charge", {
    invoke: (call) => send("charge")({ ...call, signal: new AbortController().signal }),
    lookup,
    timeoutMs: 2_000,
    pendingMs: DAY_MS,
  })
  .machine();

export default defineProject({ name: "shop", machines: [order, payment, impatient] });
