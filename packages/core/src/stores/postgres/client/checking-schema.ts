import type { ClientStore } from "../../../client/client-store.ts";
import { findSchemaSetting } from "../connections/schema-setting.ts";
import { requireClientSchema } from "../projects/project-schema.ts";
import type { Sql } from "../sql.ts";

/** Refuse the machines of a project that runs with another schema setting than the client's URL has. */
export function checkingSchema(store: ClientStore, sql: Sql, databaseUrl: string): ClientStore {
  const own = findSchemaSetting({ connectionString: databaseUrl });
  if (own === undefined) return store;
  // Concurrent calls share one check, which keeps them in order.
  const checks = new Map<string, Promise<unknown>>();
  const check = (machineId: string): Promise<unknown> => {
    const checked = requireClientSchema(sql, own, "machine", machineId);
    const expire = () => checks.delete(machineId);
    checks.set(machineId, checked);
    checked.then((isFinal) => isFinal || expire(), expire);
    return checked;
  };
  return {
    ...store,
    async requireMachine(machineId) {
      const share = await store.requireMachine(machineId);
      await (checks.get(machineId) ?? check(machineId));
      return share;
    },
  };
}
