import type { DecodeMessage } from "../brokers/broker.ts";
import { decodeWithoutSubject } from "../brokers/json-mapping.ts";
import { readArrival } from "../brokers/read-arrival.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import type { Logger } from "../kernel/logger.ts";
import { type IntakeDefinition, intakeTopic } from "../projects/intake.ts";
import type { ProjectDefinition } from "../projects/project.ts";

/** Fewer messages without a subject are no sign of a wrong `subjectFrom`. */
const WITHOUT_SUBJECT_MIN = 5;

export interface IntakeDecoder {
  readonly decode: DecodeMessage<"skip"> | undefined;
  report(): Pick<InputReport, "withoutSubject" | "hasFoundSubject">;
}

/**
 * An intake's `decode`, which also accepts a message in which `decodeJson` finds no subject, if its topic is observed and
 * the project does not consume its type. An observed exchange carries such messages without being at fault.
 */
export function createIntakeDecoder(
  project: Pick<ProjectDefinition, "observers" | "routes" | "relays" | "feeds">,
  intake: IntakeDefinition,
  logger?: Logger,
): IntakeDecoder {
  const { observers = [], routes, relays = [], feeds = [] } = project;
  const { decode: declared, broker } = intake;
  const topic = intakeTopic(intake);
  if (declared === undefined || !observers.some((one) => one.topic === topic))
    return { decode: declared, report: () => ({}) };
  const isConsumed = (type: string): boolean =>
    routes.some((one) => one.topic === topic && one.type === type) ||
    [...relays, ...feeds].some(
      ({ types = ["*"], ...one }) =>
        one.topic === topic && (types.includes(type) || types.includes("*")),
    );
  let [withoutSubject, hasFound] = [0, false];
  const report: IntakeDecoder["report"] = () => {
    if (hasFound) return { hasFoundSubject: true };
    return withoutSubject < WITHOUT_SUBJECT_MIN ? {} : { withoutSubject };
  };
  const decode: DecodeMessage<"skip"> = (message) => {
    try {
      const decoded = declared(message);
      hasFound ||= typeof decoded === "object" && decoded.subject !== undefined;
      return decoded;
    } catch (error) {
      const envelope = decodeWithoutSubject(message, declared, error);
      if (envelope === undefined || isConsumed(envelope.type)) throw error;
      // A CloudEvent inside an SNS or EventBridge envelope is read only if `decode` fails.
      if (readArrival(message, { maxBytes: broker.maxBytes }).kind === "envelope") throw error;
      withoutSubject += 1;
      if (report().withoutSubject === WITHOUT_SUBJECT_MIN)
        logger?.warn("an intake has found no subject in any message: check its subjectFrom", {
          broker: broker.name,
          topic,
        });
      return envelope;
    }
  };
  return { decode, report };
}
