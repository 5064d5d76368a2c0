// Observes a generated system with the product's own project, matching, import and diagnosis, without a broker or database.

import { matchDocuments } from "../../../packages/core/src/asyncapi/match-documents.ts";
import { decodeJson } from "../../../packages/core/src/brokers/json-mapping.ts";
import { kafkaBroker } from "../../../packages/core/src/brokers/kafka/kafka-broker.ts";
import { rabbitMqBroker } from "../../../packages/core/src/brokers/rabbitmq/rabbitmq-broker.ts";
import { parseChart } from "../../../packages/core/src/charts/parse-chart.ts";
import { findRejectedBy } from "../../../packages/core/src/dead-letters/failed-consumer.ts";
import type { NewDeadLetter } from "../../../packages/core/src/dead-letters/letter.ts";
import { diagnose } from "../../../packages/core/src/operations/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../../packages/core/src/operations/diagnosis/diagnosis.ts";
import type {
  InstanceFacts,
  LetterFacts,
} from "../../../packages/core/src/operations/diagnosis/subject-facts.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { systemDocumentOf } from "../../../packages/core/src/projects/project-documents.ts";
import {
  type Channel,
  documentOf,
  importRejected,
} from "../../../packages/core/src/testing/fixtures/asyncapi/plain-services.ts";
import type { Arrival, PlainService, PlainSystem } from "./generate.ts";
import type { Verdict } from "./judge.ts";

const SUBJECT = "order-42";
const ORDER = { subjectFrom: "/orderId", subjectPrefix: "order-" };
const AT = new Date("2027-01-01T00:00:00Z");

function projectOf({ broker, chain, sides, hasTypedObservers }: PlainSystem): Project {
  const senders = [...chain, ...sides].flatMap(({ name, output }) =>
    output ? { name, output } : [],
  );
  const decodeBy = (property: string) => decodeJson({ typeFrom: { property }, ...ORDER });
  const kafka = kafkaBroker({ url: "kafka://127.0.0.1:9092" });
  return defineProject({
    name: "shop",
    observers: hasTypedObservers
      ? senders.map(({ name, output }) => ({ name, topic: "bus", types: [output] }))
      : [{ name: "shop", topic: "bus" }],
    intakes:
      broker === "kafka"
        ? senders.map(({ output }) => ({
            broker: kafka,
            from: { topic: output },
            topic: "bus",
            decode: decodeBy("topic"),
          }))
        : [
            {
              broker: rabbitMqBroker({ url: "amqp://127.0.0.1" }),
              from: { exchange: "shop", routingKey: chain.length % 2 ? "#" : "*.done" },
              topic: "bus",
              decode: decodeBy("routingKey"),
            },
          ],
  });
}

function channelsOf({ trigger, output, document }: PlainService): Channel[] {
  const receives = {
    exact: { address: `${trigger}` },
    wildcard: { address: `${trigger?.replace("done", "*")}` },
    parameter: {
      address: `${trigger?.replace("done", "{outcome}")}`,
      parameters: { outcome: { enum: ["done"] } },
    },
  }[document ?? "exact"];
  return [
    ...(trigger ? [{ action: "receive", ...receives } as const] : []),
    ...(output ? [{ action: "send", address: output } as const] : []),
  ];
}

/** How an order is diagnosed once these events and dead letters are stored. */
export type Observe = (
  arrivals: readonly Arrival[],
  options?: { readonly chart?: "onTime" | "late"; readonly isPartial?: boolean },
) => Diagnosis | undefined;

/** One dead-letter source for all services, and whether each of them is declared as a receiver. */
interface SharedSource {
  readonly name: string;
  readonly hasReceivers: boolean;
}

export function observe(system: PlainSystem, shared?: SharedSource): Observe {
  const project = projectOf(system);
  const { chain, sides, broker } = system;
  const exchange = broker === "rabbitmq" ? "shop" : undefined;
  const documents = [...chain, ...sides]
    .filter(({ document }) => document)
    .map((one) => ({ name: one.name, document: documentOf(channelsOf(one), exchange) }));
  // The same routing keys on another exchange have nothing to do with the order.
  const foreign = channelsOf({
    name: "",
    trigger: chain[0]?.output,
    output: "z.done",
    document: "exact",
    fault: undefined,
  });
  documents.push({ name: "z", document: documentOf(foreign, "other") });
  const services = matchDocuments(documents, [systemDocumentOf(project)]);
  const observers = project.observers.map((one) => ({ types: [], ...one }));
  const types = chain.map(({ output }) => `${output}`);
  const chart = chartOf(types);
  const receivers = shared?.hasReceivers ? [...chain, ...sides] : [];
  const names = [...observers, ...receivers, ...services].map(({ name }) => name);
  const rejections = new Map<string, NewDeadLetter>();
  const letterOf = ({ type, rejectedBy: name = "" }: Arrival): LetterFacts => {
    const source = { name: shared?.name ?? name, ...ORDER };
    const stored =
      rejections.get(name) ??
      importRejected(project, source, { address: type, exchange, consumer: name });
    rejections.set(name, stored);
    return {
      ...stored,
      ...LETTER,
      rejectedBy: findRejectedBy(stored.consumer, stored.failedConsumer, names),
    };
  };
  return (arrivals, { chart: timing, isPartial = false } = {}) => {
    const events = arrivals.flatMap(({ type, rejectedBy }, at) =>
      rejectedBy
        ? []
        : { seq: `${at}`, id: `e${at}`, subject: SUBJECT, topic: "bus", source: "/external", type },
    );
    const seen = new Set(events.map(({ type }) => type));
    const next = types.findIndex((type) => !seen.has(type));
    const instance: InstanceFacts = {
      ...{
        machineId: "order",
        subject: SUBJECT,
        version: "1",
        chart,
        revision: 1,
        correlationId: "c",
      },
      ...{
        startedAt: AT,
        updatedAt: AT,
        calls: [],
        timers: [],
        consumed: events.map(({ id }) => id),
      },
      ...(next < 0
        ? { status: "done", phase: "completed", states: [`s${types.length}`] }
        : { status: "active", phase: "running", states: [`s${next}.${timing}`] }),
    };
    const letters = arrivals.flatMap((one, at) =>
      one.rejectedBy ? { ...letterOf(one), id: `l${at}` } : [],
    );
    return diagnose({
      subject: SUBJECT,
      instances: timing ? [instance] : [],
      machines: timing ? [{ machineId: "order", chart, topic: "events", hasWorker: true }] : [],
      routes: timing
        ? types.map((type) => ({
            topic: "bus",
            type,
            event: type,
            machineId: "order",
            isKeyed: false,
          }))
        : [],
      letters: [...(timing === "late" && next >= 0 ? [DEADLINE] : []), ...letters],
      deliveries: [],
      ...{ events, observers, services, isPartial },
    }).diagnosis;
  };
}

const LETTER = {
  machineId: undefined,
  effectId: undefined,
  revision: undefined,
  attempts: 1,
  error: "rejected",
  lastSeenAt: AT,
};
const DEADLINE: LetterFacts = {
  ...LETTER,
  id: "late",
  machineId: "order",
  consumer: "order",
  subject: SUBJECT,
  source: "state",
  reason: "dead_letter_state",
  eventType: "after.1000",
  revision: 1,
};

function chartOf(types: readonly string[]) {
  const deadline = {
    initial: "onTime",
    states: { onTime: { after: { 1000: "late" } }, late: { tags: ["dead-letter"] } },
  };
  const waits = types.map((type, at) => [`s${at}`, { on: { [type]: `s${at + 1}` }, ...deadline }]);
  return parseChart({
    id: "order",
    initial: "s0",
    states: { ...Object.fromEntries(waits), [`s${types.length}`]: { type: "final" } },
  });
}

export function verdictOf(diagnosis: Diagnosis | undefined): Verdict {
  const causes = diagnosis?.causes ?? [];
  const wait = causes[0]?.links[0] ?? causes[0]?.problem;
  return {
    blamed: causes.flatMap(({ problem, at, doubt }) =>
      problem.kind === "dead-letter" && problem.source === "external" && !doubt ? at.machineId : [],
    ),
    doubted: causes.flatMap(({ at, doubt }) => (doubt ? at.machineId : [])),
    mentioned: causes.flatMap(({ otherFailures = [] }) =>
      otherFailures.map(({ service }) => service),
    ),
    silent: causes.flatMap(({ silent = [] }) => silent.map(({ service }) => service)),
    awaited: wait?.kind === "awaits-event" ? wait.event : undefined,
  };
}
