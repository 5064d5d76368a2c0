import type { BrokerDelivery, DecodeMessage } from "../brokers/broker.ts";
import { decodeWithoutSubject } from "../brokers/json-mapping.ts";
import { readArrival } from "../brokers/read-arrival.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import type { Logger } from "../kernel/logger.ts";
import type { IntakeStore } from "../ports/intake-store.ts";
import { type IntakeDefinition, intakeTopic } from "../projects/intake.ts";
import type { ProjectDefinition } from "../projects/project.ts";
import { fillSubjects } from "./fill-subjects.ts";

/** Fewer messages without a subject are no sign of a wrong `subjectFrom`. */
const WITHOUT_SUBJECT_MIN = 5;
/** How often the store is asked for the types in which other workers have found a subject. */
const STORED_TYPES_MS = 60_000;
/** Bounds the cache if types contain ids, as routing keys may. */
const CACHED_TYPES_MAX = 10_000;

type Decoded = Pick<BrokerDelivery, "envelope" | "raw">;

export interface IntakeDecoder {
  readonly decode: DecodeMessage<"skip"> | undefined;
  /**
   * Call this before storing a batch, because `decode` cannot wait for the store.
   *
   * @throws what the intake's own `decode` throws for a message without a subject, if its type has had subjects or any project consumes it
   */
  requireSubjects(batch: readonly Decoded[]): Promise<void>;
  /** The batch to store, in which CloudEvents have the subjects that they lacked. */
  fillSubjects(batch: readonly BrokerDelivery[]): Promise<readonly BrokerDelivery[]>;
  report(): Pick<InputReport, "withoutSubject" | "hasFoundSubject">;
}

/**
 * An intake's `decode`, which also accepts a message in which `decodeJson` finds no subject, if its topic is observed and
 * the project does not consume its type. An observed exchange carries such messages without being at fault.
 */
export function createIntakeDecoder(
  project: Pick<ProjectDefinition, "observers" | "routes" | "relays" | "feeds">,
  intake: IntakeDefinition,
  store: Pick<IntakeStore, "listConsumedTypes" | "listTypesWithSubject">,
  logger?: Logger,
): IntakeDecoder {
  const { observers = [], routes, relays = [], feeds = [] } = project;
  const { decode: declared, broker } = intake;
  const topic = intakeTopic(intake);
  const isConsumed = (type: string): boolean =>
    routes.some((one) => one.topic === topic && one.type === type) ||
    [...relays, ...feeds].some(
      ({ types = ["*"], ...one }) =>
        one.topic === topic && (types.includes(type) || types.includes("*")),
    );
  const listConsumedTypes = () => store.listConsumedTypes(topic, true);
  const fill: IntakeDecoder["fillSubjects"] = async (batch) =>
    declared === undefined
      ? batch
      : fillSubjects(batch, {
          decode: declared,
          maxBytes: broker.maxBytes,
          isConsumed,
          listConsumedTypes,
        });
  if (declared === undefined || !observers.some((one) => one.topic === topic))
    return {
      decode: declared,
      requireSubjects: async () => undefined,
      fillSubjects: fill,
      report: () => ({}),
    };
  const typesWithSubject = new Set<string>();
  let storedTypesAtMs: number | undefined;
  let [withoutSubject, hasFound, hasWarned] = [0, false, false];
  const report: IntakeDecoder["report"] = () => {
    if (hasFound) return { hasFoundSubject: true };
    return hasWarned ? { withoutSubject } : {};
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
      return envelope;
    }
  };
  const cache = (types: Iterable<string>): void => {
    for (const type of types)
      if (typesWithSubject.size < CACHED_TYPES_MAX) typesWithSubject.add(type);
  };
  const readStoredTypes = async (): Promise<void> => {
    if (storedTypesAtMs !== undefined && performance.now() - storedTypesAtMs < STORED_TYPES_MS)
      return;
    const types = await store.listTypesWithSubject(topic);
    storedTypesAtMs = performance.now();
    hasFound ||= types.length > 0;
    cache(types);
  };
  /** A CloudEvent, or an event of the application's own `decode`, may lack a subject. */
  const requireDecodable = (delivery: Decoded): void => {
    const raw = delivery.raw?.();
    const settings = { maxBytes: broker.maxBytes, decode: declared };
    const read = raw && readArrival({ ...raw, details: () => raw }, settings);
    if (read?.kind === "undecodable") throw read.error;
  };
  const requireSubjects: IntakeDecoder["requireSubjects"] = async (batch) => {
    const isAnyMissing =
      withoutSubject > 0 && batch.some(({ envelope }) => envelope.subject === undefined);
    const consumed = (isAnyMissing && (await store.listConsumedTypes(topic))) || [];
    if (isAnyMissing) await readStoredTypes();
    // Cached only at the end: a refused batch is checked again one by one, where a later message must not count.
    const earlier = new Set<string>();
    for (const delivery of batch) {
      const { type, subject } = delivery.envelope;
      if (subject !== undefined) earlier.add(type);
      else if (
        earlier.has(type) ||
        typesWithSubject.has(type) ||
        consumed.includes(type) ||
        consumed.includes("*")
      )
        requireDecodable(delivery);
    }
    cache(earlier);
    if (!isAnyMissing || hasFound || hasWarned || withoutSubject < WITHOUT_SUBJECT_MIN) return;
    hasWarned = true;
    logger?.warn("an intake has found no subject in any message: check its subjectFrom", {
      broker: broker.name,
      topic,
    });
  };
  return { decode, requireSubjects, fillSubjects: fill, report };
}
