/** The workflow of `temporal.ts`, which Temporal bundles and runs in its sandbox. */
import { proxyActivities } from "@temporalio/workflow";

type Order = { readonly order: number };
type Steps = Record<"reserve" | "charge" | "ship", (input: Order) => Promise<Order>>;

const { reserve, charge, ship } = proxyActivities<Steps>({ startToCloseTimeout: "1 minute" });

export async function fulfil(order: number): Promise<Order> {
  return ship(await charge(await reserve({ order })));
}
