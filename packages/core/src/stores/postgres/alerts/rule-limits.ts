import { ALERT_SIGNALS, type AlertRule, type AlertSignal } from "../../../alerts/alert-rule.ts";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import { listReceivers } from "../projects/receivers.ts";
import type { Sql } from "../sql.ts";
import { listInputs } from "../workers/list-inputs.ts";

type Kind = "project" | "machine" | "consumer" | "input" | "other";

/** A dead letter's consumer may be declared nowhere, such as one that was imported. */
const LIST_NAMES = `
  WITH declared (kind, project, name) AS (
    SELECT 'machine', project, machine_id FROM sagascope.machine
    UNION SELECT 'consumer', project, sink FROM sagascope.subscription
    UNION SELECT 'consumer', project, name FROM sagascope.feed
    UNION SELECT 'consumer', project, name FROM sagascope.observer
    UNION SELECT 'consumer', project, name FROM sagascope.schedule
    UNION SELECT 'consumer', project, consumer FROM sagascope.letter_tally
    UNION SELECT 'input', project, name FROM sagascope.letter_source
    UNION SELECT 'other', project, name FROM sagascope.topic
    UNION SELECT 'other', project, machine_id || '/' || src FROM sagascope.service_limit JOIN sagascope.machine USING (machine_id))
  SELECT kind, name FROM declared UNION SELECT 'project', project FROM declared`;
const LIST_CHANNELS = "SELECT id FROM sagascope.alert_channel WHERE id = ANY ($1::text[])";
const FIND_RULE = `SELECT machine_id AS "machineId" FROM sagascope.alert_rule WHERE id = $1`;

const OF_MACHINES: readonly Kind[] = ["project", "machine"];
const OF_ANYTHING: readonly Kind[] = [...OF_MACHINES, "consumer", "input", "other"];

/** What the readings of each signal can belong to. */
const KINDS: Readonly<Record<AlertSignal, readonly Kind[]>> = {
  incident: OF_ANYTHING,
  "oldest-waiting": OF_ANYTHING,
  "new-letter": [...OF_MACHINES, "consumer", "input"],
  "source-failing": ["project", "input"],
  "stuck-compensation": OF_MACHINES,
  overdue: OF_MACHINES,
  "no-worker": OF_MACHINES,
  "compensation-ratio": OF_MACHINES,
  "failed-sagas": OF_MACHINES,
};

/** The signals whose value is at most 1. */
const FRACTIONS: readonly AlertSignal[] = ["no-worker", "compensation-ratio"];

/** The sorted names to which a rule of each signal can be limited. */
export async function listRuleLimits(sql: Sql): Promise<Record<AlertSignal, readonly string[]>> {
  const known = [
    ...(await sql.query<{ kind: Kind; name: string }>("list rule limits", LIST_NAMES)),
    ...(await listReceivers(sql)).map(({ name }) => ({ kind: "consumer" as const, name })),
    ...(await listInputs(sql)).flatMap(({ project, name }) => [
      { kind: "input" as const, name },
      { kind: "project" as const, name: project },
    ]),
  ];
  const namesOf = (signal: AlertSignal): string[] => {
    const names = known.flatMap(({ kind, name }) => (KINDS[signal].includes(kind) ? name : []));
    return [...new Set(names)].filter((name) => name !== "").sort();
  };
  const entries = ALERT_SIGNALS.map((signal) => [signal, namesOf(signal)]);
  return Object.fromEntries(entries);
}

/**
 * Refuse a rule that could never fire or notify. A rule whose limit has since been removed can still be turned off.
 *
 * @throws {InvalidConfigError} naming the field
 */
export async function requireWorkingRule(sql: Sql, rule: AlertRule): Promise<void> {
  const { id, signal, threshold, machineId, channels, enabled } = rule;
  const [stored] = await sql.query<{ machineId: string | null }>("find rule", FIND_RULE, [id]);
  if (id !== "" && stored === undefined)
    throw new InvalidConfigError("rule", "was deleted in the meantime");
  if (enabled && threshold > 1 && FRACTIONS.includes(signal))
    throw new InvalidConfigError("threshold", "must be at most 1 for this signal");
  if ((await sql.query("find channels", LIST_CHANNELS, [channels])).length < new Set(channels).size)
    throw new InvalidConfigError("channels", "include one that does not exist; reload the page");
  if (machineId === undefined || (!enabled && machineId === stored?.machineId)) return;
  const names = (await listRuleLimits(sql))[signal];
  if (names.includes(machineId)) return;
  const similar = names.find((name) => name.toLowerCase() === machineId.toLowerCase());
  const advice = similar ? `did you mean '${similar}'?` : "choose a name from the list";
  throw new InvalidConfigError(
    "limit",
    `'${machineId}' is not a name that this signal measures, so the rule would never fire; ${advice}`,
  );
}
