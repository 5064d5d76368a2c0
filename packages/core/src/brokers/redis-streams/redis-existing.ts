import { newId } from "../../kernel/ids.ts";
import { checkAddress, type GroupStart } from "../broker-address.ts";
import type { ExistingDriver } from "../broker-driver.ts";
import type { SizedInflow } from "../byte-window.ts";
import { createdRedisGroup } from "../created-resource.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { createPullSource } from "../pull-source.ts";
import { createTopicCache } from "../topic-cache.ts";
import { NAME } from "./redis-commands.ts";
import type { RedisLayoutOf } from "./redis-layout.ts";
import { createRedisShard, type SendRedis } from "./redis-shard.ts";

const POLL_MS = 25;

/** The driver for existing streams. Each input has its own consumer group, and never deletes or trims entries. */
export function redisExisting(
  send: SendRedis,
  leaseMs: number,
  keyPrefix: string,
  layoutOf: RedisLayoutOf,
): ExistingDriver {
  const missing = (key: string) => new BrokerAddressMissingError(NAME, `stream '${key}'`);
  const check = async (key: string): Promise<void> => {
    if (String(await send(["TYPE", key])) !== "stream") throw missing(key);
  };
  return {
    namesakes: (topic) => [{ stream: topic }, { stream: `${keyPrefix}:${topic}` }],
    input(address, ownGroup) {
      checkAddress(NAME, address, [[["stream"], ["field", "group", "dedicated", "startAt"]]]);
      const { stream: key = "", field, group = ownGroup, startAt } = address;
      const create = async (at: GroupStart): Promise<void> => {
        await check(key);
        const id = at === "latest" ? "$" : "0";
        await send(["XGROUP", "CREATE", key, group, id]).catch((error: unknown) => {
          if (!String(error).includes("BUSYGROUP")) throw error;
        });
      };
      const groups = createTopicCache(() => create("earliest"));
      return {
        effect: `reads through consumer group '${group}' and deletes nothing`,
        created: address.group === undefined ? createdRedisGroup(key, group) : undefined,
        layout: { ...layoutOf([key]), group, field: field ?? "event" },
        check: () => check(key),
        group: {
          name: group,
          startAt,
          exists: () =>
            send(["XPENDING", key, group]).then(
              () => true,
              (error: unknown) =>
                String(error).includes("NOGROUP") ? false : Promise.reject(error),
            ),
          hasHistory: async () => Number(await send(["XLEN", key])) > 0,
          create,
        },
        open(inflow: SizedInflow, startGroup) {
          const consumer = newId();
          const stream = createRedisShard({
            send,
            key,
            group,
            consumer,
            leaseMs,
            field,
            keepsEntries: true,
            onExpired: inflow.expired,
          });
          const source = createPullSource(inflow, {
            leaseMs,
            idleMs: POLL_MS,
            renew: stream.renew,
            close: async () => undefined,
            async pull(max) {
              await startGroup?.();
              await groups.ensure(key);
              return stream.take(max, inflow.roomBytes?.()).catch((error: unknown) => {
                groups.forget(key);
                throw error;
              });
            },
          });
          return { ...source, markEnd: stream.markEnd };
        },
      };
    },
    output(address) {
      checkAddress(NAME, address, [[["stream"], ["field"]]]);
      const { stream: key = "", field = "event" } = address;
      return {
        layout: { ...layoutOf([key]), field },
        check: () => check(key),
        async publish({ body, contentType, headers }) {
          const others = Object.entries({ ...(contentType && { contentType }), ...headers }).flat();
          const own = body.byteLength === 0 && others.length > 0 ? [] : [field, Buffer.from(body)];
          if ((await send(["XADD", key, "NOMKSTREAM", "*", ...own, ...others])) === null)
            throw missing(key);
        },
      };
    },
  };
}
