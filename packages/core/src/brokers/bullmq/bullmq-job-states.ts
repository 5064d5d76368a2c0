import type { KeptState } from "../dead-letter-queue.ts";
import { evaluate, type JobIdentity, type QueueKeys } from "./bullmq-keys.ts";

/** BullMQ's default length of a queue's event stream. */
const EVENTS_MAX = 10_000;

/**
 * A Lua script that reads the jobs' states atomically, so that a job is never missed while it changes state. A job that
 * no longer exists may have been retried and then deleted by `removeOnComplete`; only the event stream shows that.
 */
const JOB_STATES = `
local states, gone, undecided = {}, {}, 0
for at = 2, #ARGV, 2 do
  local id, state = ARGV[at], 'removed'
  local timestamp = redis.call('HGET', ARGV[1] .. id, 'timestamp')
  if timestamp == ARGV[at + 1] then
    state = redis.call('ZSCORE', KEYS[1], id) and 'failed' or 'retried'
  elseif not timestamp and not gone[id] then
    gone[id], undecided = at / 2, undecided + 1
  end
  states[at / 2] = state
end
if undecided == 0 then return states end
for _, entry in ipairs(redis.call('XREVRANGE', KEYS[2], '+', '-', 'COUNT', ${EVENTS_MAX})) do
  local event = {}
  for at = 1, #entry[2], 2 do event[entry[2][at]] = entry[2][at + 1] end
  local id = event.jobId
  if id and gone[id] then
    local isRetry = event.event == 'waiting' and event.prev == 'failed'
    if isRetry then states[gone[id]] = 'retried' end
    if isRetry or event.event == 'failed' or event.event == 'added' then gone[id] = nil end
  end
end
return states`;

/** The current states of jobs that were in the failed set, in the order of `jobs`. */
export async function findJobStates(
  keys: QueueKeys,
  jobs: readonly JobIdentity[],
): Promise<readonly KeptState[]> {
  const values = [keys.key(""), ...jobs.flatMap(({ id, timestamp }) => [id, timestamp])];
  const states = await evaluate(keys, JOB_STATES, ["failed", "events"], values);
  return states.map((state) => String(state) as KeptState);
}

/** A job that no longer exists counts as finished, because `removeOnComplete` deletes it. */
const PROGRESS = `
if redis.call('ZSCORE', KEYS[2], ARGV[1]) then return { 'has failed again' } end
if redis.call('HEXISTS', KEYS[1], 'timestamp') > redis.call('HEXISTS', KEYS[1], 'finishedOn') then return { 'has not finished' } end
return {}`;

/** Why a retried job does not count as processed; undefined if it has completed. */
export async function findUnfinished(keys: QueueKeys, id: string): Promise<string | undefined> {
  const [progress] = await evaluate(keys, PROGRESS, [id, "failed"], [id]);
  return progress ? `a job of queue '${keys.queue}' ${progress}` : undefined;
}
