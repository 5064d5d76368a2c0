import { ANSWERS } from "@sagascope/core/internal";
import { z } from "zod";
import { REASON_MAX } from "../../lib/reason-length.ts";

/** The id of a stored record. */
export const id = z.string().min(1).max(200);

/** A name that an application chooses, such as a subject, an event type or a state. */
export const name = z.string().min(1).max(1_024);

/** A name to look for, which may be empty. */
export const filterText = z.string().max(1_024);

const reasonText = z
  .string()
  .trim()
  .max(REASON_MAX, `a reason has at most ${REASON_MAX} characters`);

/** An operator's reason, for the audit log. */
export const reason = reasonText.min(1, "a reason is required");

export const optionalReason = reasonText.optional();

/** What an operator found out about a step. */
export const optionalAnswer = z.enum(ANSWERS).optional();

/** The facts on which an action was offered. The worker refuses the action if they have changed. */
export const optionalSeen = z
  .object({ entry: z.string().min(1).max(4_096).optional(), state: name })
  .optional();

/** The answer that lets a repair send an expired idempotency key again. */
export const noEffect = z.literal("no-effect").optional();

/** An operator's note on a cause or an instance. */
export const note = z.string().max(4_000);
