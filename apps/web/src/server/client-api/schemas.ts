import { ANSWERS, HTTP_WAIT_MAX_MS, LEDGER_STATES, STEP_STATUSES } from "@sagascope/core/internal";
import { SHOWN_STATUSES } from "@sagascope/core/internal/status";
import { z } from "zod";

/** The path prefix of all operations, as spelled by the folders of `app/`. */
export const INSTANCE_PATH = "/api/v1/machines/[machine]/instances/[subject]";

const correlationId = z
  .string()
  .min(1)
  .optional()
  .describe("Groups events into one conversation. Default: <machine>/<subject>.");

const reason = z
  .string()
  .optional()
  .describe("For the audit log, which records the requests of operate tokens.");

export const startBody = z.strictObject({
  input: z.unknown().optional().describe("The machine's input: any JSON."),
  reason,
  correlationId,
  priority: z
    .enum(["high", "low"])
    .optional()
    .describe("Whether the instance's work goes before or after that of others. Default: none."),
});

const id = z
  .string()
  .min(1)
  .optional()
  .describe("Another event with this id for this instance is a duplicate.");

const waitMs = z
  .number()
  .int()
  .min(0)
  .max(HTTP_WAIT_MAX_MS)
  .optional()
  .describe(
    "How long to wait for a worker's answer. Default: 0 for an event, 5000 for a cancellation.",
  );

export const sendBody = z.strictObject({
  event: z
    .looseObject({ type: z.string().min(1) })
    .describe("The event, with its fields beside its type."),
  reason,
  id,
  waitMs,
  correlationId,
});

export const cancelBody = z.strictObject({
  reason: z
    .string()
    .optional()
    .describe(
      "A saga keeps it in context.cancellation; any other machine receives it with the event.",
    ),
  id,
  waitMs,
  correlationId,
});

export const wakeBody = z.strictObject({
  key: z
    .string()
    .optional()
    .describe(
      "Wake only the call with this idempotency key or UUID. Default: all calls of the saga and its children.",
    ),
  reason,
});

export const resultQuery = z.strictObject({
  timeoutMs: z.coerce.number().int().min(0).max(HTTP_WAIT_MAX_MS).default(HTTP_WAIT_MAX_MS),
});

export const watchQuery = z.strictObject({
  timeoutMs: z.coerce
    .number()
    .int()
    .min(1_000)
    .max(HTTP_WAIT_MAX_MS)
    .optional()
    .describe("End the stream after this time, for a proxy that buffers responses."),
});

/** The response to a wake. */
export const accepted = z.object({ accepted: z.literal(true) });

/** The responses to a send or cancel. */
export const taken = accepted.extend({ status: z.literal("taken") });
export const pending = accepted.extend({ status: z.literal("pending") });

/** The response to a start. */
export const started = accepted.extend({
  alreadyKnown: z
    .boolean()
    .describe(
      "The subject had an instance or a pending start. Of concurrent starts, only one answers false.",
    ),
});

const MASKED = "Masked as in the console, unless the token has the scope unmasked.";

const OMITTED =
  "Masked fields are left out and listed in omitted, unless the token has the scope unmasked.";

const omitted = z
  .array(z.string())
  .optional()
  .describe(
    "A JSON Pointer into this response for each masked field that was left out. A masked list element is null. Error messages keep their masks; any other *** is data.",
  );

const revive = z
  .array(z.array(z.unknown()))
  .optional()
  .describe(
    "In unmasked answers: [path, kind] of each part that was not JSON, such as a date or a bigint.",
  );

const attempts = z.object({
  attempts: z.number(),
  error: z
    .object({ name: z.string(), message: z.string(), code: z.string().optional() })
    .optional()
    .describe(MASKED),
});

const pendingTimes = z.object({
  since: z.string().describe("When the provider accepted the call, in ISO 8601."),
  until: z.string().describe("Its deadline, in ISO 8601."),
});

const ledgerEntry = z.object({
  step: z.string(),
  item: z.number().optional().describe("The index of a forEach item."),
  key: z.string().optional().describe("The idempotency key or request id."),
  state: z.enum(LEDGER_STATES),
  declared: z.enum(["applied", "undone", "resolved"]).optional(),
  answer: z.enum(ANSWERS).optional().describe("What the operator found."),
  recorded: z
    .object({ by: z.string(), at: z.string(), reason: z.string() })
    .optional()
    .describe("Who recorded the step as undone by hand, when and why."),
  hasSucceeded: z.literal(true).optional().describe("The service has reported the step's success."),
  ...attempts.shape,
  compensation: attempts.optional(),
  deadLetterId: z.string().optional(),
  isPending: z.literal(true).optional(),
  pending: pendingTimes.optional().describe("Set while the provider has not finished the call."),
  followed: z
    .enum(["step", "compensation"])
    .optional()
    .describe("With pending: the call that its saga no longer waits for."),
  isContradicted: z
    .literal(true)
    .optional()
    .describe(
      "The saga counts on the step, but its provider has refused or compensated it, or it is recorded as undone.",
    ),
  isSuperseded: z.literal(true).optional(),
  isMissed: z.literal(true).optional(),
  isReadOnly: z.literal(true).optional(),
  isIrreversible: z.literal(true).optional(),
  mayRemain: z.literal(true).optional().describe("Its step declares that its effect may stay."),
  child: z
    .object({
      machineId: z.string(),
      subject: z.string(),
      phase: z.string(),
      ledger: z.array(z.unknown()).describe("Entries of this same form."),
    })
    .optional()
    .describe("The child saga that the step ran."),
  isChildMissing: z.literal(true).optional(),
});

const stepFailure = z.object({
  step: z.string(),
  reason: z.string(),
  type: z.string().describe("The error's name."),
  message: z.string().describe(MASKED),
  code: z.string().optional(),
  data: z.unknown().optional().describe(`The data of a rejection. ${OMITTED}`),
});

const sagaFailure = stepFailure.extend({
  child: stepFailure
    .extend({ machineId: z.string(), subject: z.string(), path: z.array(z.string()) })
    .optional()
    .describe("If the step ran a child saga: the deepest failure."),
});

const serviceWait = z.object({
  kind: z.enum(["outage", "pause", "recovery"]),
  service: z
    .string()
    .describe("The machine and step, such as `booking/hotel`, or the name of a limit."),
  until: z
    .string()
    .optional()
    .describe("When the pause ends, or the unavailable service is next called, in ISO 8601."),
});

export const instanceState = z.object({
  status: z.enum(["active", "done", "cancelled"]),
  shownStatus: z.enum(SHOWN_STATUSES).optional().describe("The status that the console shows."),
  retries: z
    .array(z.object({ step: z.string(), isCompensation: z.boolean(), waitingFor: serviceWait }))
    .optional()
    .describe("The calls that wait for an unavailable or paused service."),
  step: z
    .string()
    .optional()
    .describe("The step that a saga is at. Absent while it compensates, and after its end."),
  value: z.unknown().describe("XState's state value."),
  context: z.unknown().optional().describe(OMITTED),
  output: z.unknown().optional().describe(`Present once the instance is done. ${OMITTED}`),
  ledger: z.array(ledgerEntry).optional().describe("For a saga: what each of its steps did."),
  omitted,
  revive,
});

export const instanceProgress = z.object({
  status: instanceState.shape.status,
  shownStatus: instanceState.shape.shownStatus.nonoptional(),
  retries: instanceState.shape.retries,
  step: instanceState.shape.step,
  steps: z
    .array(z.object({ name: z.string(), status: z.enum(STEP_STATUSES) }))
    .describe("A saga's steps, in the order of their declaration. Empty for any other machine."),
  value: z.unknown().optional().describe("XState's state value. Absent for a saga."),
});

export const watchFailure = z.object({
  code: z
    .string()
    .describe("NO_RESULT: the start became a dead letter. INSTANCE_DELETED: it was erased."),
  message: z.string(),
  deadLetterId: z.string().optional(),
});

const noResult = z.object({
  outcome: z
    .enum(["failed", "cancelled", "stuck", "timeout"])
    .describe("After timeout, ask again to keep waiting."),
  message: z.string().describe("Why it ended, or what it waits for."),
  states: z.array(z.string()),
  deadLetterId: z.string().optional(),
  failure: sagaFailure.optional().describe("For a saga that failed or was cancelled."),
  remainingSteps: z
    .array(z.string())
    .optional()
    .describe("The steps that give it the status Effect remains."),
  omitted,
});

export const instanceResult = z.union([
  z.object({
    outcome: z.literal("done"),
    output: z.unknown().optional().describe(OMITTED),
    omitted,
    revive,
  }),
  noResult,
]);

const stepOutcome = z.union([
  z.object({ status: z.literal("succeeded"), result: z.unknown().optional().describe(OMITTED) }),
  pendingTimes.extend({
    status: z.literal("pending"),
    data: z.unknown().optional().describe(`The data of its PendingError or lookup. ${OMITTED}`),
    isStopping: z
      .literal(true)
      .optional()
      .describe("Set if the saga is cancelled or has failed elsewhere."),
  }),
  z.object({ status: z.literal("skipped") }),
  z.object({
    status: z.literal("failed"),
    failure: sagaFailure,
    mayHaveTakenEffect: z.boolean(),
    roundsLeft: z.number().optional().describe("Set between two rounds of the step."),
  }),
]);

export const stepResult = z.union([
  z.object({ outcome: z.literal("done"), step: stepOutcome, omitted, revive }),
  noResult,
]);

/** The body of every error response. */
export const refusal = z.object({
  code: z.string(),
  message: z.string(),
  causeCode: z
    .string()
    .optional()
    .describe("ENVELOPE_TOO_LARGE or ENVELOPE_CORRUPT, if the event was refused."),
  reason: z.string().optional().describe("With EVENT_REFUSED: why, such as too_late."),
  owner: z
    .string()
    .optional()
    .describe("With FOREIGN_SUBJECT: the share that owns the subject, such as 2/4."),
  share: z
    .string()
    .optional()
    .describe("With FOREIGN_SUBJECT or SHARE_MISMATCH: the share of this console's database."),
});
