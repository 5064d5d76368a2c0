import type { EffectStore } from "../../../ports/engine-store.ts";
import type { Sql } from "../sql.ts";
import { EFFECT_COLUMNS, type EffectRow, toEffect } from "./effect-row.ts";
import type { EffectOwner } from "./lease-effects.ts";

/** A write that is repeated after a lost response adds no second refusal or note. Workers of 0.6 read only `found`. */
const RECORD_NOTE = `
  UPDATE sagascope.effect
  SET found = CASE WHEN found = 'applied' THEN found ELSE coalesce($2, found) END,
      errors = CASE WHEN $3::jsonb IS NULL OR errors::jsonb @> $3::jsonb THEN errors ELSE (errors::jsonb || $3::jsonb)::json END,
      notes = CASE WHEN $4::jsonb IS NULL OR notes @> jsonb_build_array($4::jsonb - 'at') THEN notes
              ELSE coalesce(notes, '[]') || $4::jsonb END
  WHERE id = $1`;

const LEASE_DEAD_CALL = `
  UPDATE sagascope.effect e
  SET status = 'pending', finished_at = NULL, due_at = clock_timestamp(), command_id = $4, replay = $5::json,
      token = e.token + 1, leased_by = $1, leased_until = clock_timestamp() + $2::double precision * interval '1 millisecond'
  WHERE e.id = $3 AND (e.status = 'dead' OR (e.status = 'pending' AND e.command_id = $4 AND e.leased_by = $1))
  RETURNING ${EFFECT_COLUMNS}`;

/** The part of {@link EffectStore} that keeps what lookups have found. */
export function postgresCallLookups(
  sql: Sql,
  { workerId, effectLeaseMs }: EffectOwner,
): Pick<EffectStore, "recordLookup" | "recordKeyNote" | "leaseDeadCall"> {
  return {
    async recordLookup(effectId, found, refusal, note) {
      const added = refusal === undefined ? null : JSON.stringify([refusal]);
      const noted = note === undefined ? null : JSON.stringify(note);
      await sql.query("record a lookup", RECORD_NOTE, [effectId, found, added, noted]);
    },

    async recordKeyNote(effectId, note) {
      await sql.query("record a note on a key", RECORD_NOTE, [
        effectId,
        null,
        null,
        JSON.stringify(note),
      ]);
    },

    async leaseDeadCall(effectId, commandId, replay) {
      const values = [workerId, effectLeaseMs, effectId, commandId, JSON.stringify(replay)];
      const [row] = await sql.query<EffectRow>("lease a paused call", LEASE_DEAD_CALL, values);
      return row && toEffect(row);
    },
  };
}
