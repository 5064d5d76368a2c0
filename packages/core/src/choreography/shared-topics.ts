import type { Chart } from "../charts/chart.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { publicationsOf } from "../charts/publications.ts";
import { groupBy } from "../kernel/group-by.ts";
import { outboundTopicOf, type Project } from "../projects/define-project.ts";
import { ANY_TYPE } from "../projects/names.ts";
import { subscriptionsOf } from "../projects/subscriptions.ts";
import { requestsOf } from "../sagas/chart-requests.ts";

/** Event types that a project expects on a topic. */
export interface TopicUse {
  readonly project: string;
  readonly topic: string;
  /** `queue` and `relay` are subscriptions; a `machine` and an `observer` publish. */
  readonly kind: "queue" | "relay" | "machine" | "observer";
  readonly types: readonly string[];
}

/** A topic on which a project dead-letters the events of other projects. */
interface SharedTopic {
  readonly topic: string;
  /** The types that the project does not route. */
  readonly types: readonly string[];
  /** The other projects, which publish or consume those types. */
  readonly others: readonly string[];
}

/** A project that dead-letters other projects' events, and how to stop it. */
export interface SharedTopicFinding {
  readonly project: string;
  readonly topics: readonly SharedTopic[];
  /** A sentence that states the problem. */
  readonly problem: string;
  /** A sentence that introduces `line`. */
  readonly advice: string;
  /** The `topics` option that fixes it. It lists every topic, because the option replaces the default list. */
  readonly line: string;
}

/** Find the projects that dead-letter unrouted events on a topic where another project expects types that they do not route. */
export function findSharedTopics(uses: readonly TopicUse[]): readonly SharedTopicFinding[] {
  const byTopic = groupBy(uses, ({ topic }) => topic);
  return sortedSet(uses.map(({ project }) => project)).flatMap((project) => {
    const own = uses.filter((use) => use.project === project);
    const strict = sortedSet(own.filter(deadLettersUnrouted).map(({ topic }) => topic));
    const topics = strict
      .map((topic) => unroutedOn(topic, project, byTopic.get(topic) ?? []))
      .filter(({ types }) => types.length > 0);
    if (topics.length === 0) return [];
    const shared = topics.map(({ topic }) => topic);
    const entries = sortedSet(own.map(({ topic }) => topic)).map((name) =>
      strict.includes(name) && !shared.includes(name)
        ? JSON.stringify(name)
        : `{ name: ${JSON.stringify(name)}, onUnknown: "ignore" }`,
    );
    const others = sortedSet(topics.flatMap((one) => one.others));
    return {
      project,
      topics,
      problem: `Project '${project}' shares ${named("topic", shared)} with ${named("project", others)}, and dead-letters every event of theirs that it does not route, such as '${topics[0]?.types[0]}'.`,
      advice: `Set onUnknown: "ignore" on ${shared.length === 1 ? "that topic" : "those topics"} in '${project}'. If the project does not list its topics yet, add this line to defineProject:`,
      line: `topics: [${entries.join(", ")}],`,
    };
  });
}

/**
 * Warnings about the dead letters that `project` would get from the registered projects, or cause in them. Both
 * directions are reported, because the project that starts first cannot know of the other.
 */
export function sharedTopicWarningsOf(
  project: Project,
  registered: readonly TopicUse[],
): readonly string[] {
  const { name } = project;
  const uses = [...registered.filter((use) => use.project !== name), ...topicUsesOf(project)];
  return findSharedTopics(uses)
    .filter((one) => one.project === name || one.topics.some(({ others }) => others.includes(name)))
    .map(({ problem, advice, line }) => `${problem} ${advice} ${line}`);
}

/** The uses that registering a project stores. */
export function topicUsesOf(project: Project): readonly TopicUse[] {
  return [
    ...subscriptionsOf(project).map(({ topic, kind, type }) => ({ topic, kind, types: [type] })),
    ...project.observers.map(({ topic, types = [] }) => ({
      topic,
      kind: "observer" as const,
      types,
    })),
    ...project.machines.map((machine) => ({
      topic: outboundTopicOf(machine),
      kind: "machine" as const,
      types: outboundTypesOf(parseChart(machine.chart)),
    })),
  ].map((use) => ({ ...use, project: project.name }));
}

/** The types of a chart's events and of its requests' commands. */
export function outboundTypesOf(chart: Chart): readonly string[] {
  return [
    ...publicationsOf(chart).map(({ type }) => type),
    ...requestsOf(chart).map(({ command }) => command),
  ];
}

function deadLettersUnrouted({ kind, types }: TopicUse): boolean {
  return kind === "queue" && types.includes(ANY_TYPE);
}

function unroutedOn(topic: string, project: string, uses: readonly TopicUse[]): SharedTopic {
  const ownTypes = (kind: TopicUse["kind"]): ReadonlySet<string> =>
    new Set(uses.flatMap((use) => (use.project === project && use.kind === kind ? use.types : [])));
  const routed = ownTypes("queue");
  const published = ownTypes("machine");
  const unrouted = uses
    .filter((use) => use.project !== project)
    .flatMap(({ project: other, kind, types }) =>
      types
        // A project ignores its own events, but not another machine's events of the same type.
        .filter((type) => !routed.has(type) && (kind === "machine" || !published.has(type)))
        .map((type) => ({ other, type })),
    );
  return {
    topic,
    types: sortedSet(unrouted.map(({ type }) => type)),
    others: sortedSet(unrouted.map(({ other }) => other)),
  };
}

function sortedSet(names: readonly string[]): readonly string[] {
  return [...new Set(names)].sort();
}

function named(noun: string, names: readonly string[]): string {
  return `${noun}${names.length === 1 ? "" : "s"} '${names.join("', '")}'`;
}
