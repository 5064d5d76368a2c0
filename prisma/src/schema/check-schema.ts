import type { Pool, PoolClient } from "pg";
import description from "../../schema-description.json" with { type: "json" };
import { compareSchemas, type SchemaDifference } from "./compare-schemas.ts";
import { readSchema } from "./read-schema.ts";

export type { SchemaDifference } from "./compare-schemas.ts";

/**
 * Unused objects that the previous release's schema check still demands. This release does not, so that the next can
 * drop them while this one runs.
 */
const RETIRED = new Set([
  "column alert_watch.incident_owner",
  "function expect",
  "function keep_incident_alert",
  "function misreading_of",
  "function refuse_misread_command",
  "function refuse_release_before",
  "function resolve_token_creator",
  "function skip_misread_notice",
  "function token_parents",
  "trigger alert.alert_incident_kept",
  "trigger alert_notice.alert_notice_misread",
  "trigger api_token.api_token_creator",
  "trigger effect.effect_release",
  "trigger operator_command.operator_command_misread",
  "trigger operator_command.operator_command_release",
  "trigger timer.timer_release",
]);

/**
 * Compare a database with the schema that this version's migrations create, to detect a skipped migration, a manual
 * change or an incomplete restore. It runs one catalog query; nothing is locked or written.
 *
 * @returns every difference; empty if the schema matches
 */
export async function checkSchema(client: Pool | PoolClient): Promise<readonly SchemaDifference[]> {
  return compareSchemas(description, await readSchema(client)).filter(
    ({ kind, what }) => kind !== "missing" || !RETIRED.has(what.replace(/\(.*/, "")),
  );
}
