// Random histories of a machine that handles the errors of its charge in `onError`. They are judged by what the bank has
// answered under each idempotency key.

import { durableCall } from "sagascope";
import { expect, it } from "vitest";
import { createMachine, fromPromise } from "xstate";
import type { Service } from "../../../packages/core/src/charts/logic.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { createDice } from "../companies/dice.ts";
import type { Backend } from "../simulation/worker.ts";
import { openBooking } from "./booking.ts";

const FIRST_SEED = Number(process.env.SAGASCOPE_TEST_SEED ?? 1);
const TIMEOUT_MS = 30_000;
const LEASE_MS = 2 * TIMEOUT_MS;
const BACKOFF_MS = 1_000;
/** Longer than a dead letter waits for a retry or an undo. */
const SETTLING_MS = 600_000;
const BY = { project: "shop", actor: "operator", reason: "checked", dryRun: false };

/** In a `child machine`, the error of the promise reaches the parent's `onError`. */
const FORMS = ["chart", "XState", "child machine"] as const;
/** The states to which `onError` leads. */
const REACTIONS = ["declined", "waiting", "backoff", "refunding", "stopped"] as const;
const POLICIES = ["default", "default", "readOnly", "once", "two attempts"] as const;

const status = (code: number) =>
  new Error("the bank failed", { cause: new Response("", { status: code }) });
const ERRORS = {
  declined: new NonRetryableError("declined"),
  throttled: status(429),
  plain: new Error("no luck"),
  reset: new TypeError("fetch failed", { cause: { code: "ECONNRESET", syscall: "read" } }),
  "bad gateway": status(502),
};
type Answer = keyof typeof ERRORS | "approved" | "silence" | "crash";
const ANSWERS = [...Object.keys(ERRORS), "approved", "silence", "silence", "crash"] as Answer[];
const LEAVE_DOUBT: readonly Answer[] = ["reset", "bad gateway", "silence", "crash"];

interface Order {
  readonly form: (typeof FORMS)[number];
  readonly reaction: (typeof REACTIONS)[number];
  readonly policy: (typeof POLICIES)[number];
}

/** A request to the bank. `late` is its answer after its timeout. */
interface Request {
  readonly key: string;
  readonly isRefund: boolean;
  readonly answer: Answer;
  late?: "approved" | "declined" | "reset";
}

function machineOf({ form, reaction, policy }: Order, service: Service): MachineDefinition {
  const charge = (onError: string) => ({ src: "charge", onDone: "paid", onError });
  const refund = { src: "refund", input: "refund", onDone: "declined", onError: "declined" };
  const states = {
    charging: { invoke: charge(reaction) },
    backoff: { after: { [BACKOFF_MS]: "retrying" } },
    retrying: { invoke: charge("declined") },
    refunding: { invoke: refund },
    waiting: { on: { NEW_CARD: "charging" } },
    stopped: { tags: ["dead-letter"] },
    paid: { type: "final" },
    declined: { type: "final" },
  };
  const chart = { id: "order", initial: "charging", states };
  const name = form === "child machine" ? "charge/card" : "charge";
  const own = policy === "two attempts" ? { attemptsMax: 2, backoffMs: BACKOFF_MS } : {};
  const settings = {
    services: { [name]: { ...own, readOnly: policy === "readOnly" } },
    verify: {
      ...(policy === "once" && { once: [name] }),
      ...(reaction === "refunding" && { undoes: { refund: name } }),
    },
  };
  if (form === "chart")
    return { chart, logic: { services: { charge: service, refund: service } }, ...settings };
  const call = fromPromise(({ self, signal, input }) =>
    service({ ...durableCall(self), signal, input } as never),
  );
  const paying = { invoke: { src: "card", onDone: "paid" } };
  const child = createMachine(
    { initial: "paying", states: { paying, paid: { type: "final" } } },
    { actors: { card: call } },
  );
  const actors = { charge: form === "XState" ? call : child, refund: call };
  return { ...fromXState(createMachine(chart as never, { actors } as never)), ...settings };
}

/** The keys that may have taken effect, although the machine has neither their result, nor repeated or undone them. */
function keysInDoubt({ policy }: Order, requests: readonly Request[]): readonly string[] {
  const keys = [...new Set(requests.map(({ key }) => key))];
  return keys.filter((key) => {
    const own = requests.filter((one) => one.key === key);
    const [first] = own as [Request];
    if (own.some(({ answer }) => answer === "approved")) return false;
    const doubts = own.filter(({ answer }) => LEAVE_DOUBT.includes(answer));
    // A late refusal answers only its own request.
    if (doubts.length === 0 || (doubts.length === 1 && doubts[0]?.late === "declined"))
      return false;
    if (first.isRefund) return true;
    const isCovered = requests.some(
      (one) => one.answer === "approved" && (one.isRefund || policy !== "once"),
    );
    return policy !== "readOnly" && !isCovered;
  });
}

async function play(seed: number, backend: Backend): Promise<void> {
  const dice = createDice(`handled errors ${seed}`);
  const order: Order = {
    form: dice.pick(FORMS),
    reaction: dice.pick(REACTIONS),
    policy: dice.pick(POLICIES),
  };
  // A worker that never gets to decide leaves only what its commits have stored.
  let decides = dice.chance(0.5);
  const storesOf: Backend["storesOf"] = (worker) => {
    const stores = backend.storesOf({ ...worker, effectLeaseMs: LEASE_MS });
    const claimAbandoned: typeof stores.effects.claimAbandoned = async (heldIds) =>
      decides ? stores.effects.claimAbandoned(heldIds) : [];
    return { ...stores, effects: { ...stores.effects, claimAbandoned } };
  };
  let machine: MachineDefinition | undefined;
  const booking = await openBooking({ ...backend, storesOf }, {}, (service) => {
    machine = machineOf(order, service);
    return machine;
  });
  const requests: Request[] = [];
  const moves: string[] = [];
  /** The requests that have timed out, and whose worker can still receive an answer. */
  let hanging: number[] = [];
  const answeredKeys = new Set<string>();

  const crash = async (): Promise<void> => {
    hanging = [];
    await booking.crash();
  };
  const runMachine = async (): Promise<void> => {
    for (let at = requests.length; at < booking.calls.length; at += 1) {
      const { idempotencyKey: key = "", input } = booking.calls[at] ?? {};
      const hasCrashed = requests.some(({ answer }) => answer === "crash");
      const answer = dice.pick(ANSWERS.filter((one) => one !== "crash" || !hasCrashed));
      requests.push({ key, isRefund: input === "refund", answer });
      if (answer === "crash") await crash().then(() => booking.pass(LEASE_MS + 1));
      else if (answer === "silence") await booking.pass(TIMEOUT_MS).then(() => hanging.push(at));
      else await booking.end(at, answer === "approved" ? undefined : ERRORS[answer]);
      if (at + 1 === booking.calls.length) await booking.pass(BACKOFF_MS);
    }
  };
  const reports = async () =>
    (await backend.openLetters()).filter(({ reason }) => reason === "unknown_outcome");
  const check = async (move: string): Promise<readonly string[]> => {
    moves.push(move);
    await booking.pass(SETTLING_MS);
    const open = keysInDoubt(order, requests).filter((key) => !answeredKeys.has(key));
    expect(await reports(), JSON.stringify({ order, requests, moves })).toHaveLength(open.length);
    return open;
  };

  await runMachine();
  // `onError` has run without an operator.
  expect(["paid", "declined", "waiting", "stopped"]).toContain(await booking.state());
  const replacement = dice.pick(["none", "crash", "deploy"]);
  if (replacement === "crash") await crash();
  if (replacement === "deploy") await booking.deploy(machine as MachineDefinition);
  decides = true;
  let open = await check(`replacement: ${replacement}`);

  if (open.length > 0 && dice.chance(0.5)) {
    const { diagnosis } = await backend.diagnose("o-1");
    const advised = diagnosis?.causes.flatMap(({ actions }) => actions.map(({ kind }) => kind));
    // A resume repeats the key, so its result settles the doubt.
    const isStopped = (await booking.state()) === "stopped";
    expect(new Set(advised)).toEqual(new Set([isStopped ? "resume" : "resolve"]));
    for (const { id } of await reports())
      await backend.request({ ...BY, kind: "replay", target: { letterId: id } });
    await check("replay");
    expect(booking.calls).toHaveLength(requests.length);
    const answer = dice.pick(["no-effect", "kept", "undone"] as const);
    for (const { id } of await reports())
      await backend.request({ ...BY, kind: "resolve", target: { letterId: id }, answer });
    for (const key of open) answeredKeys.add(key);
    await check(`answer: ${answer}`);
  }

  for (const at of dice.chance(0.7) ? hanging.splice(0) : []) {
    const request = requests[at] as Request;
    const late = dice.pick(["approved", "declined", "reset"] as const);
    const isFirstSuccess = !requests.some(
      (one) => one.key === request.key && one.late === "approved",
    );
    if (late === "approved" && isFirstSuccess) answeredKeys.delete(request.key);
    request.late = late;
    await booking.end(at, late === "approved" ? undefined : ERRORS[late]);
    open = await check(`late answer to request ${at}`);
  }

  for (let resumes = 0; resumes < 2 && (await booking.state()) === "stopped"; resumes += 1) {
    const from = requests.length;
    expect(await booking.operate({ kind: "resume" })).toMatchObject({ outcome: "processed" });
    await booking.pass();
    await runMachine();
    // An operator's answer says nothing about later requests.
    for (const { key, answer } of requests.slice(from))
      if (LEAVE_DOUBT.includes(answer)) answeredKeys.delete(key);
    await check("resume");
  }
}

/** @param count - how many histories to play */
export function handledErrorsContract(open: () => Promise<Backend>, count: number): void {
  it.each(Array.from({ length: count }, (_, at) => FIRST_SEED + at))(
    "has one open dead letter for each key in doubt, and no other, with seed %i",
    async (seed) => play(seed, await open()),
  );
}
