import { type BrokerAddress, bindingKeysOf } from "../brokers/broker-address.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { InvalidProjectError } from "./errors.ts";
import {
  fromName,
  type IntakeDefinition,
  inputOf,
  intakeTopic,
  isBrokerPublish,
} from "./intake.ts";
import { requireName } from "./names.ts";
import type { ProjectDefinition, RelayDefinition } from "./project.ts";

/**
 * @throws {InvalidProjectError} if an intake targets an undeclared topic, is duplicated, or consumes a relay's output
 *   in an endless loop
 */
export function requireIntakes(project: ProjectDefinition, topics: ReadonlySet<string>): void {
  const { intakes = [], relays = [] } = project;
  for (const [index, intake] of intakes.entries()) {
    const { broker, from } = intake;
    const field = `intakes[${index}]`;
    if (from === undefined || from === null)
      throw new InvalidProjectError(`${field}.from`, "is required: name a topic or an address");
    if (typeof from === "object") requireAddress(field, project, { ...intake, from });
    else requireName(`${field}.from`, from);
    const topic = intakeTopic(intake);
    const name = typeof from === "string" ? `'${from}'` : fromName(intake);
    if (intake.decode !== undefined && typeof intake.decode !== "function") {
      throw new InvalidProjectError(`${field}.decode`, "must be a function");
    }
    const { holdTimersMs = 0 } = intake;
    if (!Number.isSafeInteger(holdTimersMs) || holdTimersMs < 0) {
      throw new InvalidProjectError(`${field}.holdTimersMs`, "must be 0 or a positive integer");
    }
    if (!topics.has(topic)) {
      throw new InvalidProjectError(`${field}.topic`, `'${topic}' is not among the topics`);
    }
    const isList = typeof from === "object" && from.routingKeys !== undefined;
    const isSame = (other: IntakeDefinition) =>
      other.broker === broker &&
      fromName(other) === fromName(intake) &&
      (!isList || other.topic === topic);
    if (intakes.findIndex(isSame) !== index) {
      const advice = isList ? ": list all routingKeys of a topic in one intake" : "";
      throw new InvalidProjectError(
        `${field}.from`,
        `${name} of this broker is consumed twice${advice}`,
      );
    }
    const back = relays.find((relay) => relay.topic === topic && relayReachesIntake(relay, intake));
    if (back === undefined) continue;
    throw new InvalidProjectError(
      `${field}.from`,
      `${name} is where relay '${back.name}' sends topic '${topic}': envelopes would loop forever`,
    );
  }
}

function requireAddress(
  field: string,
  { name, observers = [] }: ProjectDefinition,
  intake: IntakeDefinition & { readonly from: BrokerAddress },
): void {
  const { from, topic } = intake;
  try {
    inputOf(name, intake);
  } catch (error) {
    if (!(error instanceof InvalidConfigError)) throw error;
    throw new InvalidProjectError(`${field}.from`, error.message);
  }
  if (topic === undefined)
    throw new InvalidProjectError(`${field}.topic`, "is required when 'from' is an address");
  const observer = observers.find((one) => one.topic === topic);
  if (observer === undefined || from.dedicated || (from.queue ?? from.group) === undefined) return;
  throw new InvalidProjectError(
    `${field}.from`,
    `would take messages from the consumers of observed service '${observer.name}': read an exchange or leave 'group' out, or set 'dedicated: true' if no other service needs them`,
  );
}

/**
 * Whether a relay's output reaches an intake, judging by names only: bindings and a stream's subjects are known only to
 * the server.
 */
function relayReachesIntake(
  { publish, topic }: RelayDefinition,
  { broker, from }: IntakeDefinition,
): boolean {
  if (!isBrokerPublish(publish) || publish.broker !== broker) return false;
  const to = publish.existing?.address ?? publish.to ?? topic;
  if (typeof to === "string" || typeof from === "string") return to === from;
  const isSame = (key: keyof BrokerAddress) => to[key] !== undefined && to[key] === from[key];
  return (
    (["queue", "stream", "subject", "topic"] as const).some(isSame) ||
    (isSame("exchange") && bindingKeysOf(from).some((key) => key === to.routingKey || key === "#"))
  );
}
