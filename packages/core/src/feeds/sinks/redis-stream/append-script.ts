import type { RedisArgument } from "../../../brokers/redis-streams/redis-connection.ts";
import type { EncodedRecord } from "../../encoding/feed-encoding.ts";

/** The destination stream and its trimming settings. */
export interface StreamTarget {
  readonly key: string;
  readonly lineage: string;
  /** The length to which the stream is trimmed; undefined for no trimming. */
  readonly maxLength: number | undefined;
  readonly approximate: boolean;
}

/** An entry with the position that becomes its id. */
export interface StreamEntry {
  readonly position: string;
  readonly record: EncodedRecord;
}

/** How many of the latest entries keep their digest. A larger batch keeps all of its own. */
const DIGESTS_KEPT = 1_000;

/**
 * Appends a batch in one script, stopping at the first rejected entry. With pipelined commands, a failed entry could
 * never be added once later ids were in the stream. An id at or below the stream's last one is a duplicate only if the
 * entry with that id has the same message id. A reader or trimming may have deleted that entry, so a list keeps a digest
 * of each recent one. The list shares the marker's cluster slot. It is not among the KEYS, and its errors are ignored, so
 * that a user whose ACL admits only the stream and the marker can still append.
 *
 * KEYS: stream, lineage marker. ARGV: lineage, maximum length or '', '~' or '=', then for each entry its id, message
 * id, number of fields, and the fields.
 */
const APPEND = `
local known = redis.call('GET', KEYS[2])
if not known then
  redis.call('SET', KEYS[2], ARGV[1])
elseif known ~= ARGV[1] then
  return {'foreign', 0, known}
end
local digests, recent = KEYS[2] .. ':recent', nil
local function wasAdded(digest)
  if not recent then
    recent = {}
    for _, one in ipairs(redis.pcall('LRANGE', digests, 0, -1)) do recent[one] = true end
  end
  return recent[digest]
end
local taken, duplicates, at = 0, 0, 4
while at <= #ARGV do
  local id, message, values = ARGV[at], ARGV[at + 1], tonumber(ARGV[at + 2]) * 2
  local digest = redis.sha1hex(id .. ' ' .. message)
  local command = {'XADD', KEYS[1]}
  if ARGV[2] ~= '' then
    command = {'XADD', KEYS[1], 'MAXLEN', ARGV[3], ARGV[2]}
  end
  command[#command + 1] = id
  for value = at + 3, at + 2 + values do
    command[#command + 1] = ARGV[value]
  end
  local added = redis.pcall(unpack(command))
  if type(added) == 'table' and added.err then
    if not string.find(added.err, 'equal or smaller', 1, true) then
      return {'error', taken, added.err}
    end
    local stored, theirs = redis.call('XRANGE', KEYS[1], id, id)[1], ''
    for field = 1, stored and #stored[2] or 0, 2 do
      if stored[2][field] == 'messageId' then theirs = stored[2][field + 1] end
    end
    if theirs ~= message and not (theirs == '' and wasAdded(digest)) then
      return {'clash', taken, id, message, theirs}
    end
    duplicates = duplicates + 1
  else
    redis.pcall('LPUSH', digests, digest)
  end
  taken = taken + 1
  at = at + 3 + values
end
if taken > duplicates then
  redis.pcall('LTRIM', digests, 0, math.max(taken, ${DIGESTS_KEPT}) - 1)
end
return {'ok', taken, duplicates}
`;

/** The command that appends a batch; parse its reply with {@link readAppendAnswer}. */
export function appendCommand(
  target: StreamTarget,
  entries: readonly StreamEntry[],
): readonly RedisArgument[] {
  return [
    ...["EVAL", APPEND, "2", target.key, lineageKeyOf(target.key)],
    ...[target.lineage, target.maxLength?.toString() ?? "", target.approximate ? "~" : "="],
    ...entries.flatMap(argumentsOf),
  ];
}

export type AppendAnswer =
  | { readonly kind: "ok"; readonly taken: number; readonly duplicates: number }
  | { readonly kind: "foreign"; readonly lineage: string }
  | {
      readonly kind: "clash";
      readonly taken: number;
      readonly id: string;
      readonly ours: string;
      /** The message id stored under that entry id; empty if there is no such entry. */
      readonly theirs: string;
    }
  | { readonly kind: "error"; readonly taken: number; readonly message: string };

export function readAppendAnswer(answer: unknown): AppendAnswer {
  const [kind, taken, ...rest] = Array.isArray(answer) ? (answer as readonly unknown[]) : [];
  const [first = "", second = "", third = ""] = rest.map(String);
  switch (kind) {
    case "ok":
      return { kind, taken: Number(taken), duplicates: Number(first) };
    case "foreign":
      return { kind, lineage: first };
    case "clash":
      return { kind, taken: Number(taken), id: first, ours: second, theirs: third };
    default:
      return { kind: "error", taken: Number(taken ?? 0), message: first || "unknown answer" };
  }
}

/** The key of the stream's lineage marker. A Redis hash tag keeps it in the same cluster slot as the stream. */
function lineageKeyOf(key: string): string {
  return key.includes("{") ? `${key}:lineage` : `{${key}}:lineage`;
}

function argumentsOf({ position, record }: StreamEntry): readonly RedisArgument[] {
  return [
    `${position}-0`,
    record.messageId,
    String(record.fields.length),
    ...record.fields.flatMap(([name, value]) => [
      name,
      typeof value === "string" ? value : Buffer.from(value),
    ]),
  ];
}
