import { z } from "zod";
import { best } from "./collections.ts";

/** Some versions write an empty table as `[]`. */
const table = z.record(z.string(), z.unknown()).catch({});
const resource = {
  name: z.string(),
  durable: z.boolean().catch(true),
  auto_delete: z.boolean().catch(false),
  arguments: table,
};
const exchangeSchema = z.object({
  ...resource,
  type: z.string(),
  internal: z.boolean().catch(false),
});
/** Without management statistics, a queue is listed without its consumers and policy. */
const queueSchema = z.object({
  ...resource,
  type: z.string().catch("classic"),
  exclusive: z.boolean().catch(false),
  consumers: z.number().optional().catch(undefined),
  effective_policy_definition: table,
});
const bindingSchema = z.object({
  source: z.string(),
  destination: z.string(),
  destination_type: z.string(),
  routing_key: z.string(),
});
const policySchema = z.object({
  pattern: z.string(),
  "apply-to": z.string().catch("all"),
  priority: z.number().catch(0),
  definition: table,
});

/** One virtual host, as the management API lists it. */
export const topologySchema = z.object({
  exchanges: z.array(exchangeSchema),
  queues: z.array(queueSchema),
  bindings: z.array(bindingSchema),
  /** Empty unless the account may read policies. */
  policies: z.array(policySchema).catch([]),
});

export type Topology = z.infer<typeof topologySchema>;
export type Exchange = z.infer<typeof exchangeSchema>;
export type Queue = z.infer<typeof queueSchema>;
export type Binding = z.infer<typeof bindingSchema>;

/** A queue's setting, from its arguments or its policy. */
export function queueSetting(
  { policies }: Topology,
  queue: Queue,
  name: string,
): string | undefined {
  const kinds = ["queues", `${queue.type}_queues`, `${queue.type}s`];
  const value =
    queue.arguments[`x-${name}`] ??
    queue.effective_policy_definition[name] ??
    findPolicy(policies, queue.name, kinds)?.[name];
  return value === undefined ? undefined : String(value);
}

export function alternateOf({ policies }: Topology, exchange: Exchange): unknown {
  const name = "alternate-exchange";
  return exchange.arguments[name] ?? findPolicy(policies, exchange.name, ["exchanges"])?.[name];
}

/** Only the matching policy with the highest priority applies. */
function findPolicy(policies: Topology["policies"], name: string, kinds: readonly string[]) {
  const matching = policies.filter((policy) => {
    try {
      return ["all", ...kinds].includes(policy["apply-to"]) && RegExp(policy.pattern).test(name);
    } catch {
      return false; // The pattern uses syntax that only Erlang's engine has.
    }
  });
  return best(matching, ({ priority }) => priority)?.definition;
}
