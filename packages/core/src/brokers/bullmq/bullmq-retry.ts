import { BrokerAddressMissingError, BrokerRefusedError } from "../errors.ts";
import { textOf } from "../raw-headers.ts";
import type { BullMqJobs } from "./bullmq-jobs.ts";
import { evaluate, type JobIdentity, NAME, type QueueKeys } from "./bullmq-keys.ts";

const CHILDREN_READ_MAX = 1_000;
const CHILDREN_NAMED_MAX = 5;

/**
 * A Lua script that inspects a job's flow (its parent and children). It returns triples of finding, queue key and job
 * id; the queue key is empty if the queue no longer exists. A failed child is in `:unsuccessful` with
 * `failParentOnFailure`, in `:failed` if the parent ignores its failure, and otherwise (always, in early BullMQ 5.x)
 * still in `:dependencies`.
 */
const FLOW = `
local found = {}
local function split(key)
  local queue, id = string.match(key, '^(.*):([^:]*)$')
  -- An id may contain colons.
  while queue and redis.call('EXISTS', queue .. ':meta', queue .. ':id') == 0 do
    local shorter, part = string.match(queue, '^(.*):([^:]*)$')
    queue, id = shorter, shorter and part .. ':' .. id
  end
  return queue, id
end
local function add(finding, key)
  local queue, id = split(key)
  for _, value in ipairs({ finding, queue or '', id or key }) do table.insert(found, value) end
end
local function hasFailed(key)
  local queue, id = split(key)
  return queue and redis.call('ZSCORE', queue .. ':failed', id)
end
local unsuccessful = redis.call('ZRANGE', KEYS[1] .. ':unsuccessful', 0, ${CHILDREN_READ_MAX})
local pending = redis.call('SRANDMEMBER', KEYS[1] .. ':dependencies', ${CHILDREN_READ_MAX})
for _, children in ipairs({ unsuccessful, pending }) do
  for _, child in ipairs(children) do
    if redis.call('EXISTS', child) == 0 then add('missing', child)
    elseif hasFailed(child) then add('failed', child)
    elseif redis.call('HEXISTS', child, 'finishedOn') == 1 then add('unrecorded', child)
    else add('pending', child) end
  end
end
for _, child in ipairs(redis.call('HKEYS', KEYS[1] .. ':failed')) do add('ignored', child) end
local parent = redis.call('HGET', KEYS[1], 'parentKey')
if parent and hasFailed(parent) then add('parent', parent) end
return found`;

/**
 * A Lua script for the steps that some or all versions of `job.retry()` omit. It resets the attempts, clears a deferred
 * failure (`defa`, which would fail the job again without running it), and makes failed children pending dependencies
 * again. A job with pending children moves to `waiting-children`, and BullMQ releases it when the last child completes.
 */
const PREPARE_RETRY = `
local job, id = KEYS[1], ARGV[1]
if not redis.call('ZSCORE', KEYS[2], id) or redis.call('HGET', job, 'timestamp') ~= ARGV[2] then return { 'gone' } end
if ARGV[4] then redis.call('HSET', job, 'data', ARGV[4]) end
redis.call('HDEL', job, 'atm', 'attemptsMade', 'ats', 'stc', 'stalledCounter', 'defa')
for _, child in ipairs(redis.call('ZRANGE', job .. ':unsuccessful', 0, -1)) do
  redis.call('SADD', job .. ':dependencies', child)
end
redis.call('DEL', job .. ':unsuccessful')
local parent = redis.call('HGET', job, 'parentKey')
if parent and redis.call('ZREM', parent .. ':unsuccessful', job) + redis.call('HDEL', parent .. ':failed', job) > 0 then
  redis.call('SADD', parent .. ':dependencies', job)
end
if redis.call('SCARD', job .. ':dependencies') == 0 then return { 'ready' } end
redis.call('ZADD', KEYS[3], ARGV[3], id)
redis.call('ZREM', KEYS[2], id)
redis.call('HDEL', job, 'finishedOn', 'processedOn', 'failedReason')
redis.call('XADD', KEYS[4], '*', 'event', 'waiting-children', 'jobId', id, 'prev', 'failed')
return { 'waiting-children' }`;

/**
 * Warnings for an operator who replays a job that is part of a flow.
 *
 * @throws {BrokerRefusedError} if the job would wait for a child forever
 */
export async function checkFlow(keys: QueueKeys, { id }: JobIdentity): Promise<readonly string[]> {
  const found = (await evaluate(keys, FLOW, [id], [])).map(textOf);
  const about = (finding: string, sentence: (jobs: string) => string): readonly string[] => {
    const jobs = found.flatMap((value, at) =>
      at % 3 === 0 && value === finding ? [jobName(found[at + 1], found[at + 2])] : [],
    );
    const named = jobs.slice(0, CHILDREN_NAMED_MAX);
    const more = jobs.length > named.length ? " and more" : "";
    return jobs.length === 0 ? [] : [sentence(`${named.join(", ")}${more}`)];
  };
  const [refusal] = [
    ...about("missing", (jobs) => `its failed children (${jobs}) were removed`),
    ...about("unrecorded", (jobs) => `its children (${jobs}) completed without reporting to it`),
  ];
  if (refusal !== undefined)
    throw new BrokerRefusedError(
      NAME,
      `job '${id}' cannot complete, because ${refusal}: add the job again, and resolve this dead letter`,
    );
  return [
    ...about(
      "failed",
      (jobs) => `it runs only after its failed children complete: replay ${jobs} too`,
    ),
    ...about("pending", (jobs) => `it runs only after its pending children complete: ${jobs}`),
    ...about(
      "ignored",
      (jobs) =>
        `its flow ignores the failure of ${jobs}: replay those first if it needs their results`,
    ),
    ...about(
      "parent",
      (job) => `its parent has failed as well: replay ${job} too, or the flow does not complete`,
    ),
  ];
}

/**
 * Describe a job for a message. The queue's name is the part of its key after the last colon, because BullMQ does not
 * allow colons in queue names.
 */
function jobName(queueKey = "", id = ""): string {
  return queueKey === "" ? `job '${id}'` : `job '${id}' of queue '${queueKey.split(":").at(-1)}'`;
}

/**
 * Retry a failed job with its attempts reset. If it has children that have not completed, it runs after them.
 *
 * @param data - replaces the job's data
 * @throws {BrokerAddressMissingError} if the job is no longer in the failed set
 */
export async function retryJob(
  keys: QueueKeys,
  jobs: BullMqJobs,
  { id, timestamp }: JobIdentity,
  data: string | undefined,
): Promise<void> {
  await jobs.connect(); // fail before changing anything if the package is missing
  const values = [id, timestamp, String(Date.now()), ...(data === undefined ? [] : [data])];
  const names = [id, "failed", "waiting-children", "events"];
  const state = textOf((await evaluate(keys, PREPARE_RETRY, names, values))[0]);
  if (state === "gone") throw new BrokerAddressMissingError(NAME, `failed job '${id}'`);
  if (state === "ready") await jobs.retry(id);
}
