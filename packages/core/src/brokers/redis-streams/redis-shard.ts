import type { Arrival, EndCheck, Inflow } from "../broker-driver.ts";
import type { RedisArgument } from "./redis-connection.ts";
import { FIRST_UNSETTLED, RELEASE, RENEW, SETTLE, TAKE } from "./shard-scripts.ts";

/** Sends a command; strings in the reply are returned as buffers. */
export type SendRedis = (command: readonly RedisArgument[]) => Promise<unknown>;

/** One stream of a topic, as one consumer sees it. */
export interface RedisShard {
  /** Fetch entries until they reach either limit. The first is returned whatever its size. */
  take(max: number, bytesMax?: number): Promise<readonly Arrival[]>;
  renew(): Promise<void>;
  held(): number;
  /** See `BrokerSource.markEnd`. */
  markEnd(): Promise<EndCheck>;
}

export interface RedisShardParts {
  readonly send: SendRedis;
  readonly key: string;
  readonly group: string;
  readonly consumer: string;
  readonly leaseMs: number;
  /** The field that holds the body; default `event`, or xstate-statemachine's `ce`. */
  readonly field?: string;
  /** Whether to acknowledge entries without deleting them, because the stream belongs to another service. */
  readonly keepsEntries?: boolean;
  readonly onExpired: Inflow["expired"];
}

/** How often a stream without new entries is checked for removed ones, since trimming may have emptied it. */
const IDLE_CHECK_MS = 5_000;

export function createRedisShard(parts: RedisShardParts): RedisShard {
  const { send, key, group, consumer, leaseMs } = parts;
  const bodyFields = parts.field === undefined ? ["event", "ce"] : [parts.field];
  const held = new Set<string>();
  let checkAtMs = 0;
  let position = "0-0";
  let taken = 0;
  /** How often a fetch has found no further entry. */
  let timesDrained = 0;
  const run = (script: string, ...args: readonly string[]) =>
    send(["EVAL", script, "1", key, group, consumer, ...args]);

  /**
   * Acks made in the same tick share one command. An entry stays held until the reply arrives, so no fetch returns it
   * meanwhile.
   */
  let acks: { readonly ids: string[]; readonly sent: Promise<unknown> } | undefined;
  const acknowledge = (id: string): Promise<unknown> => {
    if (acks === undefined) {
      const ids: string[] = [];
      const sent = Promise.resolve().then(() => {
        acks = undefined;
        return parts.keepsEntries ? send(["XACK", key, group, ...ids]) : run(SETTLE, ...ids);
      });
      acks = { ids, sent };
    }
    acks.ids.push(id);
    return acks.sent;
  };

  const toArrival = (entry: unknown): Arrival => {
    const [id, times, fields] = entry as readonly [Buffer, number, readonly Buffer[]];
    const name = id.toString();
    const redeliveries = Number(times);
    let claims = redeliveries;
    held.add(name);
    const all = fieldsOf(fields);
    const [body] = bodyFields.flatMap((name) => all.filter(([field]) => field === name));
    const missingField = body ? undefined : bodyFields.map((one) => `'${one}'`).join(" or ");
    const others = all.filter((field) => field !== body);
    return {
      body: body?.[1] ?? Buffer.alloc(0),
      headers: headersOf(others),
      details: () => ({
        rawHeaders: others,
        properties: { stream: key, id: name, bodyField: body?.[0], missingField },
      }),
      redeliveries,
      async ack() {
        await acknowledge(name).finally(() => held.delete(name));
      },
      async requeue() {
        await send(["XCLAIM", key, group, consumer, "0", name]);
        claims += 1;
        return { kind: "kept", redeliveries: claims };
      },
      async release(wasDispatched) {
        const times = String(wasDispatched ? claims + 1 : claims);
        await run(RELEASE, name, times).finally(() => held.delete(name));
      },
    };
  };

  return {
    async take(max, bytesMax = Infinity) {
      const bytes = Math.min(Math.max(1, Math.ceil(bytesMax)), Number.MAX_SAFE_INTEGER);
      const ids = `,${[...held].join(",")},`;
      const checks = performance.now() >= checkAtMs;
      const limits = [String(leaseMs), String(max), ids, String(bytes)];
      const answer = await run(TAKE, ...limits, checks ? "" : position);
      if (checks) checkAtMs = performance.now() + IDLE_CHECK_MS;
      const [entries, lost, where, at, isBlocked] = answer as readonly [
        readonly unknown[],
        number,
        Buffer,
        (Buffer | null)?,
        number?,
      ];
      taken += entries.length;
      if (entries.length === 0 && !isBlocked) timesDrained += 1;
      position = at?.toString() ?? position;
      if (Number(lost) > 0)
        parts.onExpired?.({ messages: Number(lost), where: `stream ${key}, entries ${where}` });
      return entries.map(toArrival);
    },
    async renew() {
      if (held.size > 0) await run(RENEW, ...held);
    },
    held: () => held.size,
    async markEnd() {
      const findUnsettled = async (upTo: string) =>
        ((await run(FIRST_UNSETTLED, upTo)) as readonly Buffer[]).map(String);
      const drainedBefore = timesDrained;
      let [end = "", first = ""] = await findUnsettled("");
      return async (notePosition) => {
        if (first !== "") [end = "", first = ""] = await findUnsettled(end);
        if (first === "denied" && timesDrained > drainedBefore) first = "";
        if (first !== "") notePosition?.(first === "denied" ? taken : first);
        return first === "";
      };
    },
  };
}

type Field = readonly [name: string, value: Buffer];

function fieldsOf(fields: readonly Buffer[]): readonly Field[] {
  const entries: Field[] = [];
  for (let at = 0; at + 1 < fields.length; at += 2) {
    const [name, value] = [fields[at], fields[at + 1]];
    if (name !== undefined && value !== undefined) entries.push([name.toString(), value]);
  }
  return entries;
}

/**
 * Convert an entry's fields other than the body to headers. The field `contentType`, which feeds also write to their
 * streams, becomes `content-type`.
 */
function headersOf(fields: readonly Field[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    fields.map(([name, value]) => [
      name === "contentType" ? "content-type" : name,
      value.toString(),
    ]),
  );
}
