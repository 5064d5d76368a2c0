import type { Logger } from "../kernel/logger.ts";
import type { AlertStore } from "./alert-store.ts";
import { type AlertChange, planAlerts } from "./plan-alerts.ts";
import { planIncidentAlerts } from "./plan-incident-alerts.ts";

/** Read what the enabled rules need, and plan the changes to their alerts. */
export async function evaluateRules(
  store: AlertStore,
  logger: Logger,
  now: Date,
): Promise<readonly AlertChange[]> {
  const rules = (await store.rules()).filter(({ enabled }) => enabled);
  const open = await store.open();
  const ofIncidents = rules.filter(({ signal }) => signal === "incident");
  const others = rules.filter(({ signal }) => signal !== "incident");
  const owners = rules.some(({ machineId }) => machineId !== undefined)
    ? await store.owners?.()
    : undefined;
  const withOwners = (names: readonly string[]): string[] => {
    const all = new Set(names);
    for (const name of all) for (const owner of owners?.get(name) ?? []) all.add(owner);
    return [...all];
  };

  const readings = others.length > 0 ? await store.readings() : [];
  const changes = planAlerts(
    others,
    readings.map((one) => ({ ...one, owners: withOwners([one.subject, ...(one.owners ?? [])]) })),
    open.filter(({ ruleId }) => !ofIncidents.some(({ id }) => id === ruleId)),
  );
  if (ofIncidents.length === 0) return changes;

  // A failed read neither stops the other rules nor ends an incident's alert.
  const incidents = await store.incidents?.().catch((error: unknown): undefined => {
    logger.error("could not read the incidents, so their alerts are not evaluated", { error });
  });
  if (incidents === undefined) return changes;
  const rows = incidents.map((one) => ({ ...one, owners: withOwners(one.owners) }));
  return changes.concat(
    ofIncidents.flatMap((rule) =>
      planIncidentAlerts(
        rule,
        rows,
        open.filter(({ ruleId }) => ruleId === rule.id),
        now.getTime(),
      ),
    ),
  );
}
