import { readJson } from "../../../kernel/read-json.ts";
import type { ItemStore } from "../../../ports/item-groups.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import type { MemoryDatabase } from "../memory-database.ts";

/** {@link ItemStore} in process memory. */
export function memoryItemStore(db: MemoryDatabase): ItemStore {
  return {
    async findGroupProgress(effectId) {
      const row = db.effects.get(effectId);
      return row && { ...row.items, status: row.status, token: String(row.token) };
    },

    async findGroupContext(groupId) {
      const row = db.effects.get(groupId);
      return row && (readJson(row.call) as EffectCall).context;
    },

    listItems: async ({ machineId, subject }, ref) =>
      db.effects
        .rows()
        .filter((row) => row.machineId === machineId && row.subject === subject)
        .filter((row) => row.kind === "invoke" && row.ref.startsWith(`${ref}[`))
        .filter(({ status }) => status !== "waiting")
        .sort((first, second) => first.id - second.id)
        .map(
          ({
            revision,
            idempotencyKey,
            call,
            status,
            output = "null",
            errors,
            deaths,
            late,
            items,
          }) => {
            const { input, forEach } = readJson(call) as Required<EffectCall>;
            return {
              revision,
              idempotencyKey,
              groupId: forEach.groupId,
              groupKey: forEach.groupKey,
              index: forEach.index,
              item: input,
              status,
              output: readJson(output),
              errors,
              deaths,
              late,
              ...(items?.isSupplied && { isSupplied: true as const }),
            };
          },
        ),
  };
}
