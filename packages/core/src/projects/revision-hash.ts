import { createHash } from "node:crypto";
import { chartVersionOf } from "./chart-version.ts";
import { machineIdOf, outboundTopicOf, type Project } from "./define-project.ts";
import { typeFilterOf } from "./feed-settings.ts";
import { redactionRulesOf } from "./redaction-rules.ts";
import { scheduleOf } from "./schedule.ts";
import { subscriptionsOf } from "./subscriptions.ts";

/**
 * Identifies what a project declares to the database: charts, routes, relays, feeds, observers, receivers, sources, schedules and redaction rules.
 * Code, addresses and the order of declarations are left out, so that all workers of one deploy agree.
 */
export function revisionHashOf(project: Project): string {
  const lists: readonly (readonly unknown[])[] = [
    project.machines.map((one) => [chartVersionOf(one.chart).contentHash, outboundTopicOf(one)]),
    project.topics.map(({ name, keyFrom }) => (keyFrom === undefined ? name : [name, keyFrom])),
    subscriptionsOf(project),
    (project.feeds ?? []).map((one) => [one.name, one.topic, one.partitions, typeFilterOf(one)]),
    project.observers.map(({ name, topic, source, types }) => [name, topic, source, types]),
    redactionRulesOf(project),
  ];
  const searchable = [
    ...project.machines.flatMap((one) =>
      (one.searchable ?? []).map((field) => [machineIdOf(one), field]),
    ),
    ...project.observers.flatMap(({ name, topic, searchable = [] }) =>
      searchable.map((field) => [name, topic, field]),
    ),
  ];
  const sources = (project.deadLetterSources ?? []).map(({ name }) => name);
  const receivers = (project.receivers ?? []).map(({ name, topic, types, queue, group }) => ({
    name,
    topic,
    types,
    queue,
    group,
  }));
  const finalTypes = project.observers.flatMap(({ name, topic, finalTypes = [] }) =>
    finalTypes.map((type) => [name, topic, type]),
  );
  const compareBy = project.observers.flatMap(({ name, topic, compareBy }) =>
    compareBy === undefined ? [] : { name, topic, compareBy },
  );
  const schedules = (project.schedules ?? []).map(scheduleOf);
  // These lists are left out of the hash when empty, so that projects that do not use them keep their existing hash.
  const optional = [searchable, sources, schedules, receivers, finalTypes, compareBy].filter(
    (list) => list.length > 0,
  );
  const sorted = [...lists, ...optional].map((list: readonly unknown[]) =>
    list.map((entry) => JSON.stringify(entry)).sort(),
  );
  return createHash("sha256").update(JSON.stringify(sorted)).digest("hex");
}
