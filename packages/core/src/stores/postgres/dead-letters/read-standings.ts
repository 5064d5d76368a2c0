import type { LetterStanding } from "../../../dead-letters/advise.ts";
import { defaultEventName } from "../../../envelope/event-names.ts";
import {
  type StandingInstance,
  type StandingLetter,
  standingOf,
} from "../../../operations/diagnosis/letter-standing.ts";
import { hasCompensatedWait, sagaModelOf } from "../../../sagas/saga-model.ts";
import { isOwnLetter } from "../instances/life-sql.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "../instances/read-charts.ts";
import type { Sql } from "../sql.ts";
import { compareEarlierEvents } from "./compare-earlier-events.ts";

const READ = `
  SELECT d.id, d.source, d.reason, d.event_type AS "eventType", d.effect_id::text AS "effectId", d.revision,
         (SELECT s.event FROM sagascope.subscription s WHERE s.topic = d.topic AND s.type = d.event_type AND s.sink = d.consumer) AS event,
         (SELECT json_build_object('status', i.status, 'phase', i.phase, 'states', i.states, 'revision', i.revision,
            'version', (SELECT to_json(v) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = i.chart_id) v),
            'calls', ARRAY(SELECT json_build_object('id', e.id::text) FROM sagascope.effect e WHERE e.id = d.effect_id AND e.status IN ('pending', 'dead')))
          FROM sagascope.instance i WHERE i.machine_id = d.machine_id AND i.subject = d.subject AND ${isOwnLetter("d", "i")}) AS instance
  FROM sagascope.dead_letter d WHERE d.id = ANY ($1::text[])`;

interface Row extends StandingLetter {
  readonly id: string;
  readonly event: string | null;
  readonly instance: (Omit<StandingInstance, "chart"> & { readonly version: ChartVersion }) | null;
}

/**
 * Whether their instances can use these dead letters, by id.
 *
 * @param comparedIds - the dead letters for which `earlierEvents` is also computed, at one query each
 */
export async function readStandings(
  sql: Sql,
  ids: readonly string[],
  comparedIds: readonly string[] = ids,
): Promise<ReadonlyMap<string, LetterStanding>> {
  const rows =
    ids.length === 0 ? [] : await sql.query<Row>("read standings of dead letters", READ, [ids]);
  const charts = await readCharts(
    sql,
    rows.flatMap(({ instance }) => instance?.version ?? []),
  );
  const standings = new Map<string, LetterStanding>();
  for (const { id, event: routed, instance, ...letter } of rows) {
    const version = instance && charts.get(instance.version.id);
    const event = routed ?? defaultEventName(letter.eventType);
    const standing = standingOf(letter, version ? { ...instance, ...version } : undefined, event);
    const isLate = letter.source === "envelope" && standing.kind === "past";
    const saga = version && sagaModelOf(version.chart);
    // A copy of such an event is replayed only by force, because the original may have been compensated.
    const mayBeCopy =
      saga &&
      hasCompensatedWait(saga, event) &&
      ["unused_event", "unknown_outcome"].includes(letter.reason ?? "");
    const earlierEvents =
      version && (isLate || mayBeCopy) && comparedIds.includes(id)
        ? await compareEarlierEvents(sql, id, event, version.chart)
        : undefined;
    standings.set(id, { ...standing, ...(earlierEvents && { earlierEvents }) });
  }
  return standings;
}
