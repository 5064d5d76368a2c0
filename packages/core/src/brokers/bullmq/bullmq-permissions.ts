import { BrokerDeniedError } from "../errors.ts";
import { evaluate, type QueueKeys } from "./bullmq-keys.ts";

/**
 * A Lua script that checks each command against the user's ACL without running it. `redis.acl_check_cmd` requires Redis
 * 7.0.
 */
const DENIED_COMMANDS = `
local isKnown, check = pcall(function() return redis.acl_check_cmd end)
if not isKnown or not check then return { '?' } end
local denied = {}
for at = 2, #ARGV do
  local words = {}
  for word in string.gmatch(ARGV[at], '%S+') do table.insert(words, word == 'KEY' and ARGV[1] .. 'failed' or word) end
  if not check(unpack(words)) then table.insert(denied, words[1]) end
end
return denied`;

/**
 * The commands that this adapter and `job.retry()` use. `KEY` is replaced with one of the queue's keys; one is enough,
 * since an ACL covers a queue by its prefix.
 */
const COMMANDS = {
  import: [
    "EXISTS KEY",
    "ZCARD KEY",
    "ZRANGE KEY 0 0",
    "ZSCORE KEY 0",
    "HGET KEY 0",
    "HMGET KEY 0",
    "XREVRANGE KEY + -",
  ],
  replay: [
    ...[
      "INFO",
      "EVALSHA 0 0",
      "HGETALL KEY",
      "HEXISTS KEY 0",
      "HKEYS KEY",
      "SRANDMEMBER KEY",
      "SCARD KEY",
    ],
    ...[
      "HSET KEY 0 0",
      "HDEL KEY 0",
      "ZADD KEY 0 0",
      "ZREM KEY 0",
      "SADD KEY 0",
      "LPUSH KEY 0",
      "DEL KEY",
      "XADD KEY * 0 0",
    ],
  ],
} as const;

/** Return one message for each of importing and replaying that the Redis user's ACL forbids. Has no side effects. */
export async function checkBullMqPermissions(keys: QueueKeys): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const [action, commands] of Object.entries(COMMANDS)) {
    try {
      const reply = await evaluate(keys, DENIED_COMMANDS, [], [keys.key(""), ...commands]);
      const denied = reply.join(", ");
      if (denied === "?") return ["permissions cannot be checked: that needs Redis 7"];
      if (denied !== "")
        problems.push(
          `may not ${action}: the Redis user is denied ${denied} on '${keys.key("*")}'`,
        );
    } catch (error) {
      if (!(error instanceof BrokerDeniedError && error.message.includes("NOPERM"))) throw error;
      return ["may not import or replay: the Redis user is denied EVAL"];
    }
  }
  return problems;
}
