import type { Logger } from "../kernel/logger.ts";
import type { AlertReading, AlertRule } from "./alert-rule.ts";
import type { AlertStore } from "./alert-store.ts";
import type { IncidentReading } from "./incident-reading.ts";
import { type AlertChange, isWatchedBy, planAlerts } from "./plan-alerts.ts";
import { planIncidentAlerts } from "./plan-incident-alerts.ts";

/** Read what the enabled rules need, and plan the changes to their alerts. */
export async function evaluateRules(
  store: AlertStore,
  logger: Logger,
  now: Date,
): Promise<readonly AlertChange[]> {
  const all = await store.rules();
  const rules = all.filter(({ enabled }) => enabled);
  const open = await store.open();
  const ofIncidents = rules.filter(({ signal }) => signal === "incident");
  const others = rules.filter(({ signal }) => signal !== "incident");
  const owners = rules.some(({ machineId }) => machineId !== undefined)
    ? await store.owners()
    : undefined;
  const withOwners = (names: readonly string[]): string[] => {
    const found = new Set(names);
    for (const name of found) for (const owner of owners?.get(name) ?? []) found.add(owner);
    return [...found];
  };

  const readings = (others.length > 0 ? await store.readings() : []).map((one) => ({
    ...one,
    owners: withOwners([one.subject, ...(one.owners ?? [])]),
  }));
  const changes = planAlerts(
    all.filter((rule) => !ofIncidents.includes(rule)),
    readings,
    open.filter(({ ruleId }) => !ofIncidents.some(({ id }) => id === ruleId)),
  );
  if (ofIncidents.length === 0) return changes;

  // A failed read neither stops the other rules nor ends an incident's alert.
  const incidents = await store.incidents().catch((error: unknown): undefined => {
    logger.error("could not read the incidents, so their alerts are not evaluated", { error });
  });
  if (incidents === undefined) return changes;
  const rows = incidents.map((one) => ({
    ...one,
    owners: withOwners(one.owners),
    servedChannels: listServedChannels(one, others, readings),
  }));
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

/** The channels of the older rules that measure an incident. Their thresholds and quiet hours then decide when it is sent. */
function listServedChannels(
  { signals = [], facts }: IncidentReading,
  rules: readonly AlertRule[],
  readings: readonly AlertReading[],
): readonly string[] {
  const names = [facts.saga, ...facts.parents];
  const same = readings.filter(
    ({ signal, owners = [] }) =>
      signals.includes(signal) &&
      (facts.saga === "" || names.some((name) => owners.includes(name))),
  );
  return rules.flatMap((rule) => (same.some((one) => isWatchedBy(rule, one)) ? rule.channels : []));
}
