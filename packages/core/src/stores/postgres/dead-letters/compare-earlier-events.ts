import type { Chart } from "../../../charts/chart.ts";
import { deferralsOf, isDeferred } from "../../../charts/deferrals.ts";
import { indexStates } from "../../../charts/state-index.ts";
import type { LetterStanding } from "../../../dead-letters/advise.ts";
import type { Envelope } from "../../../envelope/envelope.ts";
import { hasSenderId } from "../../../envelope/generated-id.ts";
import { looksMasked } from "../../../envelope/looks-masked.ts";
import { readEnvelope } from "../../../envelope/read-envelope.ts";
import { isReceiptOf } from "../../../inbox/fingerprint.ts";
import type { Receipt } from "../../../inbox/receipt.ts";
import { inboxScope } from "../../../inbox/scope.ts";
import { isSameInput } from "../../../ports/first-start.ts";
import { isOwnLetter, isOwnStep } from "../instances/life-sql.ts";
import { isCauseOfStep, isEventOfLetter } from "../outbox/event-identity.ts";
import type { Sql } from "../sql.ts";

const STEPS_MAX = 20;

/** Whether a dead letter of instance `i` reports an event that it has not used. One that a wait has missed has the name $2. */
const reportsEvent = (letter: string): string => `
  ${letter}.machine_id = i.machine_id AND ${letter}.subject = i.subject
  AND (${letter}.reason IN ('unused_event', 'no_instance') OR (${letter}.reason = 'unknown_outcome' AND ${letter}.event_type = $2))`;

const eventOf = (letter: string): string =>
  `(SELECT e.envelope::text FROM sagascope.event e WHERE ${isEventOfLetter("e", letter)} ORDER BY e.seq DESC LIMIT 1)`;

/**
 * Reads the event of dead letter $1, those of its instance's other dead letters, and the instance's latest steps for the chart
 * event $2. Steps whose event was reported as unused are excluded.
 */
const READ = `
  SELECT ${eventOf("d")} AS own,
         ARRAY(SELECT ${eventOf("other")} FROM sagascope.dead_letter other
               WHERE ${reportsEvent("other")} AND other.id <> d.id AND ${isOwnLetter("other", "i")} LIMIT ${STEPS_MAX}) AS reported,
         d.machine_id AS "machineId", d.subject,
         EXISTS (SELECT FROM sagascope.history h WHERE ${isOwnStep("h", "i")} AND h.revision = 1) AS "hasFirstStep",
         ARRAY(SELECT json_build_object('states', h.states, 'hasMoved', h.transitions::text <> '[]', 'envelope', (
                 SELECT e.envelope::text FROM sagascope.event e WHERE ${isCauseOfStep("e", "h")} ORDER BY e.seq LIMIT 1))
               FROM sagascope.history h WHERE ${isOwnStep("h", "i")} AND h.event = $2 AND NOT EXISTS (
                 SELECT FROM sagascope.dead_letter unused WHERE unused.envelope_id = h.cause_id AND unused.reason <> 'no_instance'
                   AND ${reportsEvent("unused")})
               ORDER BY h.revision DESC LIMIT ${STEPS_MAX}) AS steps
  FROM sagascope.dead_letter d JOIN sagascope.instance i USING (machine_id, subject) WHERE d.id = $1`;

/** The receipts in scope $1 of events that no state took on arrival, unless instance $2/$3 has since reported them. */
const READ_UNTAKEN = `
  SELECT x.key, x.fingerprint, x.receipt AS result FROM sagascope.inbox x
  WHERE x.scope = $1 AND x.receipt ->> 'answer' IS NOT NULL AND NOT EXISTS (
    SELECT FROM sagascope.dead_letter l WHERE l.envelope_id = x.key AND l.machine_id = $2 AND l.subject = $3 AND l.resolution IS DISTINCT FROM 'replayed')`;

interface Row {
  readonly machineId: string;
  readonly subject: string;
  readonly own: string | null;
  readonly reported: readonly (string | null)[];
  readonly hasFirstStep: boolean;
  readonly steps: readonly {
    readonly states: readonly string[];
    readonly hasMoved: boolean;
    readonly envelope: string | null;
  }[];
}

/**
 * Compare a dead letter's event with those of its type that its instance has taken. Only the verdict is returned, so no
 * value can leak.
 *
 * @param event - the chart's name for the event
 */
export async function compareEarlierEvents(
  sql: Sql,
  letterId: string,
  event: string,
  chart: Chart,
): Promise<LetterStanding["earlierEvents"]> {
  const [row] = await sql.query<Row>("read events like a dead letter", READ, [letterId, event]);
  if (row === undefined) return undefined;
  const deferrals = deferralsOf(indexStates(chart));
  const own = readStored(row.own);
  const { machineId, subject } = row;
  const values = own && [inboxScope(own.source, machineId, subject), machineId, subject];
  const untaken = values
    ? await sql.query<Omit<Receipt, "scope" | "ttlMs">>(
        "read receipts of waiting events",
        READ_UNTAKEN,
        values,
      )
    : [];
  // A step does not show whether its event was kept or was a repeat, and an event before the start has no step.
  const hasReceipt = (envelope: Envelope | undefined): boolean =>
    envelope?.source === own?.source && untaken.some(({ key }) => key === envelope?.id);
  const matches = [
    ...row.steps
      .map((step) => ({ ...step, envelope: readStored(step.envelope) }))
      .filter(
        ({ hasMoved, states, envelope }) =>
          hasMoved || (isDeferred(deferrals, states, event) && !hasReceipt(envelope)),
      )
      .map(({ envelope }) => isEqual(own, envelope)),
    ...untaken
      .filter(({ result }) => result.event === event && result.answer === "pending")
      .map((receipt) =>
        own && !looksMasked(own)
          ? isReceiptOf(receipt, { type: event, payload: own.data ?? {} })
          : undefined,
      ),
  ];
  if (matches.includes(true)) return "equal";
  if (own && row.reported.some((text) => mayBeSame(own, readStored(text)))) return "reported";
  const isComplete = row.hasFirstStep && row.steps.length < STEPS_MAX;
  if (!isComplete || matches.includes(undefined)) return undefined;
  return matches.length > 0 ? "different" : "none";
}

/** Whether nothing tells two events apart: they have the same type and data, and at most one has an id from its sender. */
function mayBeSame(one: Envelope, other: Envelope | undefined): boolean {
  if (other?.type !== one.type || (hasSenderId(one) && hasSenderId(other))) return false;
  return isSameInput(one.data, other.data);
}

/** Whether two events have equal data. Undefined if either is not stored, or if masking may hide their only difference. */
function isEqual(one: Envelope | undefined, other: Envelope | undefined): boolean | undefined {
  if (one === undefined || other === undefined) return undefined;
  if (!isSameInput(one.data, other.data)) return false;
  return looksMasked(one) || looksMasked(other) ? undefined : true;
}

function readStored(text: string | null): Envelope | undefined {
  try {
    return text === null ? undefined : readEnvelope(text);
  } catch {
    return undefined; // the dead letter may be that of a corrupt event
  }
}
