import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import type { JsonObject, JsonValue } from "../../../kernel/json.ts";
import type { GroupProgress, ItemStore } from "../../../ports/item-groups.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import type { Sql } from "../sql.ts";

const FIND_PROGRESS = "SELECT status, token::text, items FROM sagascope.effect WHERE id = $1";

const FIND_CALL = "SELECT sagascope.whole(call) AS call FROM sagascope.effect WHERE id = $1";

const LIST_ITEMS = `
  SELECT revision, idempotency_key, sagascope.whole(call) AS call, status, output, errors, deaths, late,
         items -> 'isSupplied' IS NOT NULL AS is_supplied
  FROM sagascope.effect
  WHERE machine_id = $1 AND subject = $2 AND kind = 'invoke' AND starts_with(ref, $3 || '[') AND status <> 'waiting'
  ORDER BY id`;

interface ItemRow {
  readonly revision: number;
  readonly idempotency_key: string;
  readonly call: Required<Pick<EffectCall, "input" | "forEach">>;
  readonly status: string;
  readonly output: JsonValue;
  readonly errors: readonly ErrorRecord[];
  readonly deaths: number;
  readonly late: JsonObject | null;
  readonly is_supplied: boolean;
}

export function postgresItemStore(sql: Sql): ItemStore {
  return {
    async findGroupProgress(effectId) {
      const [row] = await sql.query<{ status: string; token: string; items: GroupProgress | null }>(
        "find the progress of items",
        FIND_PROGRESS,
        [effectId],
      );
      return row && { ...row.items, status: row.status, token: row.token };
    },

    async findGroupContext(groupId) {
      const [row] = await sql.query<{ call: EffectCall }>("find the context of items", FIND_CALL, [
        groupId,
      ]);
      return row?.call.context;
    },

    async listItems({ machineId, subject }, ref) {
      const rows = await sql.query<ItemRow>("list items", LIST_ITEMS, [machineId, subject, ref]);
      return rows.map(
        ({
          revision,
          idempotency_key,
          call,
          status,
          output,
          errors,
          deaths,
          late,
          is_supplied,
        }) => ({
          revision,
          idempotencyKey: idempotency_key,
          groupId: call.forEach.groupId,
          groupKey: call.forEach.groupKey,
          index: call.forEach.index,
          item: call.input,
          status,
          output,
          errors,
          deaths,
          late: late ?? undefined,
          ...(is_supplied && { isSupplied: true as const }),
        }),
      );
    },
  };
}
