import {
  asksForRabbitLogin,
  isIgnoredOnRabbit,
  openRabbitSampler,
  vhostOf,
} from "@sagascope/core/internal";
import { CommandFailedError } from "../../../cli/errors.ts";
import { type Management, managementsOf } from "./broker-url.ts";
import { type Topology, topologySchema } from "./rabbitmq-listing.ts";
import { readTopology } from "./rabbitmq-topology.ts";
import type { Address, Survey, SurveyOptions, Unobserved } from "./survey.ts";
import { withoutRetries } from "./without-retries.ts";

const TIMEOUT_MS = 20_000;
const BY_HAND = "or write the configuration by hand: docs/how-to/follow-existing-services.md";

/** Read the virtual host's topology, and copy what its exchanges route until the sampling stops. */
export async function surveyRabbitMq(
  { url, scope, signal, start }: SurveyOptions,
  management: string | undefined,
): Promise<Survey> {
  const apis = managementsOf(url, management);
  const sampler = await openRabbitSampler(url);
  try {
    const { api, topology } = await findTopology(apis, vhostOf(url), signal);
    // Without management statistics, only AMQP counts a queue's consumers.
    for (const queue of topology.queues) {
      signal.throwIfAborted();
      if (!queue.exclusive && !isIgnoredOnRabbit(queue.name))
        queue.consumers ??= await sampler.countConsumers(queue.name);
    }
    const bound: Address[] = [];
    const unreadable: Unobserved[] = [];
    for (const address of readTopology(topology, scope).addresses) {
      signal.throwIfAborted();
      const { name, routingKeys = [] } = address;
      if (await sampler.bind(name, routingKeys)) bound.push(address);
      else unreadable.push({ kind: "exchange", name, reason: "the account may not read it" });
    }
    const all = bound.length === 0 ? [] : await sampler.listen(start(bound.length));
    const sampled = readTopology(topology, scope, all);
    const addresses = sampled.addresses.filter(({ name }) =>
      bound.some((one) => one.name === name),
    );
    const unobserved = [...sampled.unobserved, ...unreadable];
    return {
      ...withoutRetries({ ...sampled, addresses, unobserved, samples: all }),
      management: management !== undefined || api !== apis[0] ? api.base : undefined,
    };
  } finally {
    await sampler.close();
  }
}

/** The answer of the first API that gives one, or else the first one's error. */
async function findTopology(
  apis: readonly Management[],
  vhost: string,
  signal: AbortSignal,
): Promise<{ readonly api: Management; readonly topology: Topology }> {
  const errors: unknown[] = [];
  for (const api of apis) {
    try {
      return { api, topology: await fetchTopology(api, vhost, signal) };
    } catch (error) {
      errors.push(error);
    }
  }
  throw errors[0];
}

async function fetchTopology(
  { base, authorization, isGuessed }: Management,
  vhost: string,
  signal: AbortSignal,
): Promise<Topology> {
  const fail = (problem: string, cause?: unknown): never => {
    throw new CommandFailedError(`RabbitMQ's management API at ${base} ${problem}, ${BY_HAND}`, {
      cause,
    });
  };
  const elsewhere =
    "Name its URL with --management, run 'rabbitmq-plugins enable rabbitmq_management' if it has none";
  const request = (path: string, headers: Record<string, string>): Promise<Response> =>
    fetch(`${base}/api/${path}`, {
      headers,
      redirect: "manual",
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    }).catch((error) =>
      fail(`cannot be reached (${error.cause?.code ?? error.name}). ${elsewhere}`, error),
    );
  if (isGuessed && !(await asksForRabbitLogin(await request("whoami", {}))))
    fail(`did not answer like RabbitMQ. ${elsewhere}`);
  const get = async (list: string): Promise<unknown> => {
    const response = await request(`${list}/${encodeURIComponent(vhost)}`, { authorization });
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
