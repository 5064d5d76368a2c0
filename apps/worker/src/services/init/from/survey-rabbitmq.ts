import { openRabbitSampler, type Sampling, vhostOf } from "@sagascope/core/internal";
import { CommandFailedError } from "../../../cli/errors.ts";
import { managementOf } from "./broker-url.ts";
import { readTopology, type Topology, topologySchema } from "./rabbitmq-topology.ts";
import type { Address, Survey } from "./survey.ts";

const TIMEOUT_MS = 20_000;
const BY_HAND = "or write the configuration by hand: docs/how-to/follow-existing-services.md";

/**
 * Read the virtual host's topology, and copy what its exchanges route until the sampling stops.
 *
 * @param start - called once the bindings exist, unless there are none
 */
export async function surveyRabbitMq(
  url: string,
  management: string | undefined,
  signal: AbortSignal,
  start: (addresses: number) => Sampling,
): Promise<Survey> {
  const api = managementOf(url, management);
  const sampler = await openRabbitSampler(url);
  try {
    const layout = readTopology(await fetchTopology(api, vhostOf(url), signal));
    const addresses: Address[] = [];
    const unobserved = [...layout.unobserved];
    for (const address of layout.addresses) {
      signal.throwIfAborted();
      const { name, routingKeys = [] } = address;
      if (await sampler.bind(name, routingKeys)) addresses.push(address);
      else unobserved.push({ kind: "exchange", name, reason: "the account may not read it" });
    }
    const samples = addresses.length === 0 ? [] : await sampler.listen(start(addresses.length));
    return { ...layout, addresses, samples, unobserved };
  } finally {
    await sampler.close();
  }
}

async function fetchTopology(
  { base, authorization }: ReturnType<typeof managementOf>,
  vhost: string,
  signal: AbortSignal,
): Promise<Topology> {
  const fail = (problem: string, cause?: unknown): never => {
    throw new CommandFailedError(`RabbitMQ's management API at ${base} ${problem}, ${BY_HAND}`, {
      cause,
    });
  };
  const elsewhere = "Run 'rabbitmq-plugins enable rabbitmq_management', name it with --management";
  const get = async (list: string): Promise<unknown> => {
    const response = await fetch(`${base}/api/${list}/${encodeURIComponent(vhost)}`, {
      headers: { authorization },
      redirect: "manual",
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    }).catch((error) =>
      fail(`cannot be reached (${error.cause?.code ?? error.name}). ${elsewhere}`, error),
    );
    if (response.status === 401 || response.status === 403)
      fail("refused the account. Give it the tag 'management' and permissions on the virtual host");
    if (!response.ok) fail(`answered with status ${response.status}. ${elsewhere}`);
    return response.json().catch(() => undefined);
  };
  const [exchanges, queues, bindings, policies] = await Promise.all([
    ...["exchanges", "queues", "bindings"].map(get),
    get("policies").catch(() => []),
  ]);
  const { data } = topologySchema.safeParse({ exchanges, queues, bindings, policies });
  return data ?? fail(`did not answer like RabbitMQ. ${elsewhere}`);
}
