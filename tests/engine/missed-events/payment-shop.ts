// An order that waits for a payment, and the books of its payment provider.

import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import type { LetterRequest } from "../../../packages/core/src/operations/commands/command-request.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { openShop } from "../pending/shop.ts";
import type { Backend } from "../simulation/worker.ts";

export const WAIT_MS = 3_600_000;
export const BY = { project: "shop", actor: "operator", reason: "checked" };

/** `lost` fails after the refund was made. */
type Fault = "refused" | "lost";

/** A provider that refunds once per idempotency key, and would refund a payment again under another. */
export function createProvider() {
  const refunds = new Map<string, string>();
  const results: unknown[] = [];
  const faults = new Map<"refund" | "release" | "ship", Fault>();
  const call = (name: "release" | "ship") => async (): Promise<object> => {
    if (faults.has(name)) throw new NonRetryableError("refused");
    return {};
  };
  return {
    faults,
    results,
    release: call("release"),
    ship: call("ship"),
    async refund(call: { idempotencyKey: string; result?: unknown }): Promise<void> {
      if (faults.get("refund") === "refused") throw new NonRetryableError("refused");
      results.push(call.result);
      refunds.set(call.idempotencyKey, paymentIn(call.result) ?? "none");
      if (faults.has("refund")) throw Object.assign(new Error("hang up"), { code: "ECONNRESET" });
    },
    refundByHand: (payment: string) => refunds.set(`by hand ${refunds.size}`, payment),
    refunded: () => [...refunds.values()].sort(),
  };
}

export type Provider = ReturnType<typeof createProvider>;

export function paymentIn(result: unknown): string | undefined {
  return Object(Object(result).data ?? result).payment;
}

/** The order is approved, then paid, then shipped. Without `hasApproval`, it starts at the payment. */
export function orderOf(
  provider: Provider,
  { name = "order", hasApproval = false, isNamed = false, wait = {} } = {},
) {
  const { refund, release, ship } = provider;
  const reserved = sagaBuilder(name).step("reserve", {
    invoke: async () => ({}),
    compensate: release,
  });
  const approval = { event: "APPROVED", rejectEvent: "DENIED" } as const;
  const approved = hasApproval ? reserved.waitFor("approval", approval) : reserved;
  const compensate = isNamed ? "refund" : refund;
  return (approved as typeof reserved)
    .waitFor("payment", { event: "PAID", timeoutMs: WAIT_MS, compensate, ...wait })
    .step("ship", { invoke: ship, compensate: async () => undefined })
    .machine(isNamed ? { services: { refund } } : undefined);
}

/** Start the order `o-1`, which is the first machine. */
export async function startOrder(backend: Backend, ...machines: readonly MachineDefinition[]) {
  const shop = await openOrder(backend, ...machines);
  await shop.start();
  return shop;
}

/** Like {@link startOrder}, but the order has yet to be started. */
export async function openOrder(backend: Backend, ...machines: readonly MachineDefinition[]) {
  const shop = await openShop(backend, ...machines);
  const send = async (event: { type: string }, id?: string): Promise<void> => {
    await shop.client.send("order", "o-1", event, { id });
    await shop.pass();
  };
  return {
    ...shop,
    send,
    pay: (payment: string, id = payment) => send({ type: "PAID", ...{ payment } }, id),
    status: async () => (await shop.client.get("order", "o-1"))?.shownStatus,
    missed: async () =>
      (await shop.client.get("order", "o-1"))?.ledger?.filter(({ isMissed }) => isMissed) ?? [],
    async settle(kind: "replay" | "resolve", letterId = "", more: Partial<LetterRequest> = {}) {
      const id = await backend.request({
        ...BY,
        dryRun: false,
        kind,
        target: { letterId },
        ...more,
      });
      await shop.pass();
      return Object((await backend.findCommand(id))?.result);
    },
  };
}
