import { createEnvelope } from "../../envelope/create-envelope.ts";
import { keepingNumbers } from "../../envelope/data-text.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { CANCEL_EVENT, START_EVENT } from "../../envelope/event-names.ts";
import type { Clock } from "../../kernel/clock.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { PRIORITY_EXTENSION, type Priority } from "../../kernel/priority.ts";
import type { ParentLink } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { EffectWrite, EventWrite } from "../../ports/step-commit.ts";
import { directTopicOf, machineOfTopic } from "../../projects/names.ts";
import { DEPTH_EXTENSION } from "../causation-depth.ts";

/** The envelope extension that holds a {@link ParentCommand}'s `action`, `ref` and `effectIds`, as JSON text. */
const DETAILS = "sagascopeparent";
/** The envelope extension that holds the parent's subject. */
const PARENT_SUBJECT = "parentsubject";

/** What a parent asks of a child saga. `undo` cancels it too, but also after it has completed. */
export interface ParentCommand {
  readonly action: "start" | "cancel" | "undo";
  readonly parent: ParentLink;
  /** Set if the parent is being undone by `client.undo` or an operator, so that the child ends as an undone saga too. */
  readonly isRootUndo?: true;
}

/** What caused a command. */
export type CommandCause = Pick<EffectWrite, "causeEventId" | "causeDepth"> & {
  readonly correlationId: string;
  readonly traceparent?: string | undefined;
  readonly priority?: Priority | undefined;
};

/** The event that carries a parent's command to the child's direct topic. */
export function childCommand(
  env: { readonly clock: Clock; readonly newId: () => string },
  child: InstanceKey,
  { action, isRootUndo, parent: { machineId, subject, ...call } }: ParentCommand,
  cause: CommandCause,
  input?: JsonValue,
): EventWrite {
  return eventForChild(env, child, { machineId, subject }, cause, {
    id: env.newId(),
    type: action === "start" ? START_EVENT : CANCEL_EVENT,
    data: action === "start" ? input : { reason: `requested by its parent '${machineId}'` },
    details: JSON.stringify({ action, isRootUndo, ...call }),
  });
}

interface EventContent {
  readonly id: string;
  readonly type: string;
  readonly data: JsonValue | undefined;
  /** Set only for a command. */
  readonly details?: string;
}

/** An event from a parent, on its child's direct topic. */
export function eventForChild(
  env: { readonly clock: Clock },
  child: InstanceKey,
  { machineId, subject }: InstanceKey,
  { causeEventId, causeDepth, correlationId, traceparent, priority }: CommandCause,
  { id, type, data, details }: EventContent,
): EventWrite {
  const envelope = createEnvelope({
    id,
    type,
    source: `xsm/${machineId}`,
    subject: child.subject,
    time: env.clock.now().toISOString(),
    data,
    causationid: causeEventId,
    correlationid: correlationId,
    extensions: {
      [PARENT_SUBJECT]: subject,
      ...(details && { [DETAILS]: details }),
      [DEPTH_EXTENSION]: causeDepth + 1,
      ...(traceparent && { traceparent }),
      ...(priority && { [PRIORITY_EXTENSION]: priority }),
    },
  });
  return { topic: directTopicOf(child.machineId), envelope: keepingNumbers(envelope) };
}

/** Whether an envelope has the form of a {@link childCommand}. */
export function isParentCommand({ type, extensions }: Envelope): boolean {
  return (type === START_EVENT || type === CANCEL_EVENT) && DETAILS in extensions;
}

/** The inverse of {@link childCommand}. Only direct topics are trusted, because producers cannot publish to them. */
export function parentCommandOf(
  { source, extensions }: Envelope,
  topic: string,
): ParentCommand | undefined {
  const details = extensions[DETAILS];
  if (typeof details !== "string" || machineOfTopic(topic) === undefined) return undefined;
  try {
    const { action, isRootUndo, ref, effectIds, distrustsErrors, pausesOnBugs } =
      JSON.parse(details);
    const parent = {
      machineId: source.replace(/^xsm\//, ""),
      subject: String(extensions[PARENT_SUBJECT]),
    };
    const policy = {
      ...(distrustsErrors === true && { distrustsErrors: true as const }),
      ...(pausesOnBugs === true && { pausesOnBugs: true as const }),
    };
    return {
      action,
      parent: { ...parent, ref, effectIds: [...effectIds], ...policy },
      ...(isRootUndo === true && { isRootUndo }),
    };
  } catch {
    return undefined;
  }
}
