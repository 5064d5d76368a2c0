import { createHash } from "node:crypto";
import type {
  Broker,
  BrokerInput,
  BrokerOutput,
  DecodeMessage,
  EncodeMessage,
  PublishOptions,
} from "../brokers/broker.ts";
import { addressName, type BrokerAddress } from "../brokers/broker-address.ts";
import type { InputUse } from "../brokers/input-use.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import type { RelayDelivery, RelayPublish } from "./relay-publish.ts";

/** Consumes a broker topic into a project topic, as if its events had been sent to the HTTP endpoint. */
export interface IntakeDefinition {
  /** The broker to consume from. */
  readonly broker: Broker;
  /**
   * The name of a Sagascope-managed sharded topic at the broker, or the address of an existing queue, topic or stream.
   */
  readonly from: string | BrokerAddress;
  /** The project's topic; default the name in `from`. Required with an address. */
  readonly topic?: string;
  /** Maps messages that are not CloudEvents, on arrival and on replay. Derive the id from the message, so that redeliveries are recognised. */
  readonly decode?: DecodeMessage<"skip">;
  /**
   * By default, while the intake is over five seconds behind, a timer waits if an event from the intake could still cancel it.
   * It waits for the messages that the broker had when it became due, until a day passes without progress. With a value, every
   * timer of the machines that consume `topic` waits up to that many milliseconds, counted while workers run. With 0, none does.
   */
  readonly holdTimersMs?: number;
}

/** A relay's publish function, annotated with its destination. */
export interface BrokerPublish extends RelayPublish {
  readonly broker: Broker;
  readonly to: string | undefined;
  /** The destination, when it is an existing broker address. Set instead of `to`. */
  readonly existing?: {
    readonly address: BrokerAddress;
    readonly output: BrokerOutput;
    readonly encode?: EncodeMessage | undefined;
  };
}

/**
 * A relay's `publish` function that sends to a broker. An outage never uses up an envelope's attempts; a rejection
 * does.
 *
 * @param to - the name of a Sagascope-managed sharded topic, by default the relay's topic; or an existing address
 * @param options.encode - for an existing address whose consumers do not read CloudEvents
 * @throws {InvalidConfigError} if the broker does not support the address
 */
export function toBroker(
  broker: Broker,
  to?: string | BrokerAddress,
  { encode }: { readonly encode?: EncodeMessage } = {},
): BrokerPublish {
  if (typeof to === "object") {
    const output = broker.output?.(to) ?? noAddresses(broker);
    const publish: RelayPublish = (delivery) =>
      output.publish(delivery.envelope, encode, optionsOf(delivery));
    return Object.assign(publish, {
      broker,
      to: undefined,
      existing: { address: to, output, encode },
    });
  }
  if (encode !== undefined)
    throw new InvalidConfigError("encode", "needs an existing address, such as { queue }");
  const publish: RelayPublish = (delivery) =>
    broker.publish(to ?? delivery.topic, delivery.envelope, optionsOf(delivery));
  return Object.assign(publish, { broker, to });
}

/** The deduplication id includes the envelope, because deliveries of two databases can have the same id. */
function optionsOf({ deliveryId, envelope }: RelayDelivery): PublishOptions {
  if (deliveryId === undefined) return {};
  const hash = createHash("sha256").update(`${deliveryId} `).update(envelope);
  return { deduplicationId: hash.digest("hex") };
}

/** The display name of an intake's source. */
export function fromName({ from }: Pick<IntakeDefinition, "from">): string {
  return typeof from === "string" ? from : addressName(from);
}

/** The project topic that an intake writes to. */
export function intakeTopic(intake: IntakeDefinition): string {
  return intake.topic ?? fromName(intake);
}

/**
 * The broker input for an intake that reads an existing address.
 *
 * @throws {InvalidConfigError} if the broker does not support the address
 */
export function inputOf(
  project: string,
  { broker, from, topic }: IntakeDefinition & { readonly from: BrokerAddress },
  use?: InputUse,
): BrokerInput {
  return broker.input?.(from, `sagascope.${project}.${topic}`, use) ?? noAddresses(broker);
}

function noAddresses({ name }: Broker): never {
  throw new InvalidConfigError("address", `is not supported by broker ${name}: name a topic`);
}

/** The distinct brokers that a project's intakes and relays use. */
export function brokersOf(project: {
  readonly intakes?: readonly IntakeDefinition[];
  readonly relays?: readonly { readonly name: string; readonly publish: RelayPublish }[];
}): readonly Broker[] {
  const relayed = (project.relays ?? []).flatMap(({ publish }) =>
    isBrokerPublish(publish) ? [publish.broker] : [],
  );
  return [...new Set([...(project.intakes ?? []).map(({ broker }) => broker), ...relayed])];
}

/** A broker, and the intakes and relays of a project that it serves. */
export interface BrokerUse {
  readonly broker: Broker;
  readonly by: readonly string[];
}

/**
 * Like {@link brokersOf}, but also lists the intakes and relays that use each broker. Brokers of the same kind share a
 * name, so the name alone cannot identify one.
 */
export function brokerUsesOf(project: Parameters<typeof brokersOf>[0]): readonly BrokerUse[] {
  const { intakes = [], relays = [] } = project;
  return brokersOf(project).map((broker) => ({
    broker,
    by: [
      ...intakes
        .filter((each) => each.broker === broker)
        .map(({ from }) =>
          typeof from === "string" ? `intake '${from}'` : `intake from ${addressName(from)}`,
        ),
      ...relays
        .filter(({ publish }) => isBrokerPublish(publish) && publish.broker === broker)
        .map(({ name }) => `relay '${name}'`),
    ],
  }));
}

/** Whether a publish function came from {@link toBroker}. */
export function isBrokerPublish(publish: RelayPublish): publish is BrokerPublish {
  return "broker" in publish;
}
