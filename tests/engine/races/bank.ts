// A counter in front of the simulation's providers, at which the matrix decides when each request is answered.
import type { Behaviour } from "../simulation/behaviours.ts";
import { placeOf, rootOf } from "../simulation/children.ts";
import type { Providers } from "../simulation/providers.ts";
import type { Order } from "../simulation/scenario.ts";

/** What becomes of the first request of a step, such as `charge` or `undo charge`. Every other request succeeds. */
export type Script = Readonly<Record<string, "queues" | "pends" | "declines">>;

/** A request that the script has kept in a queue. */
export interface Queued {
  readonly isCompensation: boolean;
  /** Set if the bank has answered that it will decide later. */
  readonly pendingKey?: string | undefined;
  /** Apply or decline the request, without answering yet. Only the first decision counts. */
  decide(behaviour: "succeeds" | "declines"): Promise<Behaviour>;
  decided(): string | undefined;
  answer(): Promise<void>;
}

/** A family's dealings with the bank. */
export interface Account {
  queued?: Queued;
  /** Answers the lookup that began before the race. */
  asked?: (() => void) | undefined;
  /** While set, new requests and lookups wait here. */
  waiting?: (() => void)[] | undefined;
}

export interface Bank extends Providers {
  accountOf(root: Order): Account;
}

export function createBank(providers: Providers, script: Script): Bank {
  providers.recover();
  const accounts = new Map<Order, Account>();
  // A client that obeyed its timeout would never report a late answer.
  const unaborted = () => new AbortController().signal;
  const seen = new Set<string>();
  const declined = new Set<string>();
  const accountOf = (root: Order): Account =>
    accounts.get(root) ?? (accounts.set(root, {}).get(root) as Account);
  const turnOf = (order: Order): Promise<void> =>
    new Promise((resolve) => accountOf(rootOf(order)).waiting?.push(resolve) ?? resolve());
  return {
    ...providers,
    accountOf,
    async call(caller, order, step, isCompensation, call) {
      const perform = async (behaviour: "succeeds" | "declines"): Promise<Behaviour> => {
        if (behaviour === "succeeds")
          return providers.call(caller, order, step, isCompensation, {
            ...call,
            signal: unaborted(),
          });
        declined.add(call.idempotencyKey);
        return behaviour;
      };
      const place = `${placeOf(order, step)} ${isCompensation}`;
      const scripted = !seen.has(place) && script[(isCompensation ? "undo " : "") + step.name];
      seen.add(place);
      await turnOf(order);
      if (scripted !== "queues" && scripted !== "pends") return perform(scripted || "succeeds");
      return new Promise((resolve) => {
        let decided: string | undefined;
        let decision: Promise<Behaviour> | undefined;
        accountOf(rootOf(order)).queued = {
          isCompensation,
          pendingKey: scripted === "pends" ? call.idempotencyKey : undefined,
          decide(behaviour) {
            decided ??= behaviour;
            decision ??= perform(behaviour);
            return decision;
          },
          decided: () => decided,
          answer: async () => resolve(await (decision as Promise<Behaviour>)),
        };
        if (scripted === "pends") resolve("pends");
      });
    },
    async lookUp(order, key, isCompensation) {
      await turnOf(order);
      const { queued } = accountOf(rootOf(order));
      if (queued?.pendingKey === key && !queued.decided()) return { found: "pending" };
      const isRefused = declined.has(key) && !providers.hasAccepted(key);
      return isRefused ? { found: "refused" } : providers.lookUp(order, key, isCompensation);
    },
  };
}

/** Answer the requests that have waited, and every later one at once. */
export function serve(account: Account): void {
  for (const resume of account.waiting ?? []) resume();
  account.waiting = undefined;
}
