import { DEFAULT_MAX_BYTES } from "../../envelope/envelope.ts";

/** The most entries that one read assumes to be as small as those before them, and so may return beyond the size limit. */
const ASSUMED_SMALL_MAX = 8;

/**
 * Lua for `TAKE`. Redis 7 counts the entries that were ever added to a stream, and those that a group has read. If every
 * remaining entry is unread, the difference beyond the stream's length was removed unread. `countRemoved` then corrects
 * the group's counter, so that one consumer reports a loss, once. It finds nothing on Redis 6, or if an ACL denies
 * `XINFO` or `XGROUP SETID`.
 *
 * Redis 7.0 neither replicates that counter nor appends it to its log, so it is too low after a failover or restart. It
 * is therefore written after each read, and trusted only in a group that has the marker consumer `sagascope-counted`.
 */
const COUNT_REMOVED = `
local function mapOf(fields)
  local map = {}
  for at = 1, #fields, 2 do map[fields[at]] = fields[at + 1] end
  return map
end
local function findGroup()
  for _, fields in ipairs(redis.pcall('XINFO', 'GROUPS', stream)) do
    if fields[2] == group then return mapOf(fields) end
  end
end
local function rankOf(id)
  return (string.gsub(id, '%d+', function(digits) return string.rep('0', 20 - #digits) .. digits end))
end
local function countRemoved(before, fresh, lastId)
  local info = mapOf(redis.pcall('XINFO', 'STREAM', stream))
  local added, from, read = info['entries-added'], before['last-delivered-id'], before['entries-read']
  if not added then return 0 end
  if redis.call('XGROUP', 'CREATECONSUMER', stream, group, 'sagascope-counted') == 1 then read = false end
  local removed, position = 0, read and read + fresh
  if from == info['last-generated-id'] then
    position = added
  elseif info.length == 0 or rankOf(from) < rankOf(info['recorded-first-entry-id']) then
    if read then removed = math.max(0, added - info.length - read) end
    position = added - info.length + fresh
  end
  if lastId == info['last-generated-id'] then position = added end
  if fresh == 0 and position == before['entries-read'] then return 0 end
  local set = redis.pcall('XGROUP', 'SETID', stream, group, lastId or from, 'ENTRIESREAD', string.format('%.0f', position or -1))
  return set.err and 0 or removed
end`;

/**
 * Atomically fetches a consumer's next entries from one shard. A shard belongs to the consumer that has pending entries
 * in it. Other consumers get nothing, so two consumers never hold the same subject. Before reading new entries, the
 * script claims, oldest first, other consumers' pending entries whose lease expired, and this consumer's pending
 * entries that it does not hold because the reply was lost.
 *
 * KEYS: stream. ARGV: group, consumer, lease in ms, maximum count, the ids this consumer holds as one string with
 * commas around each, the size in bytes at which to stop, the group's position as last returned. Removed entries are looked
 * for only if there is an entry after that position, or if it is empty. Returns the entries as {id, earlier deliveries,
 * fields}, the number of entries that were removed unread, where they were, the group's position if it was read, and 1 if it
 * stopped at a pending entry.
 */
export const TAKE = `
local stream, group, me = KEYS[1], ARGV[1], ARGV[2]
local lease, room, held = tonumber(ARGV[3]), tonumber(ARGV[4]), ARGV[5]
local taken, bytesLeft = {}, tonumber(ARGV[6])
local lost, where = 0, ''${COUNT_REMOVED}
local function take(id, times, fields)
  taken[#taken + 1] = {id, times, fields}
  for at = 2, #fields, 2 do bytesLeft = bytesLeft - #fields[at] end
end
-- Scan past every in-flight entry. A pending entry that is missed here would be overtaken by the new entries read below.
local _, commas = string.gsub(held, ',', ',')
local pendingMax = room + commas + 300
local pending = redis.call('XPENDING', stream, group, '-', '+', pendingMax)
redis.call('XGROUP', 'CREATECONSUMER', stream, group, me) -- marks the group as in use, even on an empty stream
for _, entry in ipairs(pending) do
  local id, owner, idle, times = entry[1], entry[2], entry[3], entry[4]
  if owner == me and string.find(held, ',' .. id .. ',', 1, true) then
    -- already in flight in this consumer
  elseif (owner ~= me and idle < lease) or #taken == room or bytesLeft <= 0 then
    return {taken, lost, where, false, 1} -- later entries must wait, to keep the order
  else
    local claimed = redis.call('XCLAIM', stream, group, me, 0, id)
    if claimed[1] then
      take(id, times, claimed[1][2])
    else
      redis.call('XACK', stream, group, id) -- the entry was trimmed, so there is nothing to deliver
      -- An entry that was dispatched may have been stored. One that was released before that is lost.
      if times == 0 then lost, where = lost + 1, 'up to ' .. id end
    end
  end
end
if #pending == pendingMax then return {taken, lost, where} end
local isAudit, claimedCount = ARGV[7] == '', #taken
local before = (isAudit or redis.pcall('XRANGE', stream, '(' .. ARGV[7], '+', 'COUNT', 1)[1]) and findGroup()
while #taken < room and bytesLeft > 0 do
  -- A read counts as a delivery, so it cannot be undone. Ask for the entries that fit at any size, or a few at the mean size.
  local likely = math.min(#taken, ${ASSUMED_SMALL_MAX}, bytesLeft * #taken / math.max(1, ARGV[6] - bytesLeft))
  local count = math.min(room - #taken, math.ceil(math.max(likely, bytesLeft / ${DEFAULT_MAX_BYTES})))
  local answer = redis.call('XREADGROUP', 'GROUP', group, me, 'COUNT', count, 'STREAMS', stream, '>')
  local entries = answer and answer[1] and answer[1][2] or {}
  for _, entry in ipairs(entries) do take(entry[1], 0, entry[2]) end
  if #entries < count then break end
end
if not before then return {taken, lost, where} end
local fresh = #taken - claimedCount
local lastId = fresh > 0 and taken[#taken][1]
if lastId or isAudit then
  local removed = countRemoved(before, fresh, lastId)
  if removed > 0 then lost, where = lost + removed, 'after ' .. before['last-delivered-id'] end
end
return {taken, lost, where, lastId or before['last-delivered-id']}
`;

/**
 * How long the default group, if it is never read, retains entries that the other groups have acknowledged. Such a
 * group exists because a publisher creates its group too, so that a consumer that starts later misses nothing.
 */
const UNUSED_GROUP_MS = 86_400_000;

/**
 * Acknowledges entries, and trims the entries that every group has acknowledged. KEYS: stream. ARGV: group, consumer,
 * ids.
 */
export const SETTLE = `
local stream = KEYS[1]
for at = 3, #ARGV do redis.call('XACK', stream, ARGV[1], ARGV[at]) end
local groups = redis.call('XINFO', 'GROUPS', stream)
if #groups == 1 then
  for at = 3, #ARGV do redis.call('XDEL', stream, ARGV[at]) end
  return 1
end
-- The parts of an id have 64 bits, more than a Lua number holds: compare them as padded text.
local function padded(digits) return string.rep('0', 20 - #digits) .. digits end
local lowest, lowestRank, keepsLowest
for _, fields in ipairs(groups) do
  local group = {}
  for at = 1, #fields, 2 do group[fields[at]] = fields[at + 1] end
  local id, keeps = group['last-delivered-id'], false
  if group.pending > 0 then
    id, keeps = redis.call('XPENDING', stream, group.name)[2], true
  elseif group.name == 'sagascope' and group.consumers == 0 and id == '0-0' then
    id = string.format('%.0f-0', redis.call('TIME')[1] * 1000 - ${UNUSED_GROUP_MS})
  end
  local rank = string.gsub(id, '%d+', padded) .. (keeps and '0' or '1')
  if not lowest or rank < lowestRank then lowest, lowestRank, keepsLowest = id, rank, keeps end
end
redis.call('XTRIM', stream, 'MINID', lowest)
if not keepsLowest then redis.call('XDEL', stream, lowest) end
return 1
`;

/**
 * Releases an entry so that another consumer can claim it immediately. KEYS: stream. ARGV: group, consumer, id,
 * delivery count.
 */
export const RELEASE = `
local mine = redis.call('XPENDING', KEYS[1], ARGV[1], ARGV[3], ARGV[3], 1, ARGV[2])
if mine[1] then
  redis.call('XCLAIM', KEYS[1], ARGV[1], ARGV[2], 0, ARGV[3], 'IDLE', 2000000000, 'RETRYCOUNT', ARGV[4], 'JUSTID')
end
return 1
`;

/**
 * Finds the group's first unread or unacknowledged entry up to an end. KEYS: stream. ARGV: group, consumer, the end's id or an empty
 * string for the stream's last. Returns the end, and that entry's id, an empty string if there is none, or `denied` if an ACL hides
 * the unread entries.
 */
export const FIRST_UNSETTLED = `
local stream, group, last = KEYS[1], ARGV[1], ARGV[3]
if last == '' then
  local newest = redis.pcall('XREVRANGE', stream, '+', '-', 'COUNT', 1)
  if not newest.err and not newest[1] then return {'', ''} end
  last = newest.err and '+' or newest[1][1]
end
local pending = redis.call('XPENDING', stream, group, '-', last, 1)[1]
if pending then return {last, pending[1]} end
for _, fields in ipairs(last == '+' and {} or redis.pcall('XINFO', 'GROUPS', stream)) do
  local info = {}
  for at = 1, #fields, 2 do info[fields[at]] = fields[at + 1] end
  if info.name == group then
    local unread = redis.pcall('XRANGE', stream, '(' .. info['last-delivered-id'], last, 'COUNT', 1)
    if not unread.err then return {last, unread[1] and unread[1][1] or ''} end
  end
end
return {last, 'denied'}
`;

/** Renews the leases of the entries that this consumer still owns. KEYS: stream. ARGV: group, consumer, ids. */
export const RENEW = `
for at = 3, #ARGV do
  local mine = redis.call('XPENDING', KEYS[1], ARGV[1], ARGV[at], ARGV[at], 1, ARGV[2])
  if mine[1] then redis.call('XCLAIM', KEYS[1], ARGV[1], ARGV[2], 0, ARGV[at], 'JUSTID') end
end
return 1
`;

/**
 * Records a consumer's heartbeat, removes expired consumers and returns the live ones. KEYS: sorted set. ARGV:
 * consumer, expiry in ms.
 */
export const CONSUMER_HEARTBEAT = `
local time = redis.call('TIME')
local now = tonumber(time[1]) * 1000 + math.floor(tonumber(time[2]) / 1000)
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now - tonumber(ARGV[2]))
redis.call('ZADD', KEYS[1], now, ARGV[1])
return redis.call('ZRANGE', KEYS[1], 0, -1)
`;
