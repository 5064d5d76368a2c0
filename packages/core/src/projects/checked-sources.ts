import { deadLetterAdapterOfUrl } from "../brokers/dead-letter-adapter-of-url.ts";
import { problemOfField } from "../brokers/message-field.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { findUnknownOption } from "../kernel/unknown-options.ts";
import { type DeadLetterSourceDefinition, openDeadLetterQueue } from "./dead-letter-source.ts";
import { InvalidProjectError } from "./errors.ts";
import { requireName } from "./names.ts";
import type { ProjectDefinition } from "./project.ts";

type Source = DeadLetterSourceDefinition;
type Sources = Pick<ProjectDefinition, "deadLetterSources">;
type Problem = readonly [setting: string, problem: string] | undefined;

const FIELDS = [
  "subjectFrom",
  "correlationIdFrom",
  "typeFrom",
  "errorFrom",
  "idFrom",
  "destinationFrom",
] as const;
const TEXTS = ["queue", "subjectPrefix", "replayTo", "replayFallback"] as const;
const LISTS = ["queues", "allowedDestinations", "dropHeaders"] as const;
const SWITCHES = ["optional", "paused"] as const;
const SETTINGS: readonly string[] = [
  ["name", "url", "adapter", "copy"],
  TEXTS,
  LISTS,
  FIELDS,
  SWITCHES,
].flat();

/**
 * Validate a project's dead-letter sources, and expand each `queues` list into one source per queue.
 *
 * @throws {InvalidProjectError} naming the invalid setting
 */
export function checkedSources(project: Sources & { readonly name: string }): Sources {
  if (project.deadLetterSources === undefined) return {};
  const checked: Source[] = [];
  for (const [index, declared] of project.deadLetterSources.entries()) {
    const field = `deadLetterSources[${index}]`;
    const refuse = (wrong: Problem): void => {
      if (wrong !== undefined) throw new InvalidProjectError(`${field}.${wrong[0]}`, wrong[1]);
    };
    requireName(`${field}.name`, declared.name ?? "");
    refuse(problemOfSettings(declared) ?? problemOfCombination(declared));
    for (const source of expanded(declared)) {
      requireName(`${field}.name with its queue`, source.name);
      refuse(problemOfQueue(source, checked) ?? problemOfAdapter(project.name, source));
      checked.push(source);
    }
  }
  return { deadLetterSources: checked };
}

function expanded(source: Source): readonly Source[] {
  const { queues, ...shared } = source;
  if (queues === undefined) return [source];
  const nameOf = (queue: string): string => `${source.name}.${queue.replace(/[^\w.-]/g, "-")}`;
  return queues.map((queue) => ({ ...shared, name: nameOf(queue), queue }));
}

function isText(value: unknown): boolean {
  return typeof value === "string" && value !== "";
}

function problemOfSettings(source: Source): Problem {
  // Reject unknown settings, because a misspelt `paused`, `copy` or `allowedDestinations` would otherwise switch a
  // safeguard off.
  const unknown = findUnknownOption(source, SETTINGS);
  if (unknown !== undefined) return [unknown.option, `is not a setting; ${unknown.advice}`];
  const wrong = (names: readonly (keyof Source)[], fits: (value: unknown) => boolean) =>
    names.find((name) => source[name] !== undefined && !fits(source[name]));
  const text = wrong(TEXTS, isText);
  if (text !== undefined) return [text, "must be a non-empty string"];
  const list = wrong(LISTS, (value) => Array.isArray(value) && value.every(isText));
  if (list !== undefined) return [list, "must be a list of names"];
  const flag = wrong(SWITCHES, (value) => typeof value === "boolean");
  if (flag !== undefined) return [flag, "must be true or false"];
  if (wrong(["copy"], isCopySetting) !== undefined)
    return ["copy", "must be true, false, or { exchange, routingKeys?, catchAll? } for RabbitMQ"];
  for (const name of FIELDS) {
    const problem = problemOfField(source[name]);
    if (problem !== undefined) return [name, problem];
  }
  return undefined;
}

function isCopySetting(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return typeof value === "boolean";
  const {
    exchange,
    routingKeys = [],
    catchAll = false,
    ...others
  } = value as Readonly<Record<string, unknown>>;
  const hasKeys = Array.isArray(routingKeys) && routingKeys.every((key) => typeof key === "string");
  return (
    typeof exchange === "string" &&
    hasKeys &&
    typeof catchAll === "boolean" &&
    Object.keys(others).length === 0
  );
}

function problemOfCombination(source: Source): Problem {
  const { adapter, url, queue, queues, copy, replayTo, replayFallback } = source;
  if (replayTo !== undefined && replayFallback !== undefined)
    return ["replayFallback", "has no effect with 'replayTo', which redirects every message"];
  if (adapter !== undefined) {
    if (typeof adapter !== "function") return ["adapter", "must be a function"];
    const isAlone = (url ?? queue ?? queues) === undefined;
    return isAlone ? undefined : ["adapter", "excludes 'url', 'queue' and 'queues'"];
  }
  if (!url) return ["url", "is not set; if it comes from an environment variable, set that"];
  if (queues === undefined)
    return queue === undefined ? ["queue", "is required with 'url'"] : undefined;
  if (queue !== undefined) return ["queues", "excludes 'queue'"];
  if (queues.length === 0) return ["queues", "must name at least one queue"];
  return typeof copy === "object" && queues.length > 1
    ? ["copy", "would give every one of 'queues' the same messages: declare a source for each"]
    : undefined;
}

function problemOfQueue({ name, url, queue }: Source, earlier: readonly Source[]): Problem {
  const twin = earlier.find((one) => url !== undefined && one.url === url && one.queue === queue);
  if (twin !== undefined) return ["queue", `'${queue}' is already imported by '${twin.name}'`];
  const isTaken = earlier.some((one) => one.name === name);
  return isTaken ? ["name", `'${name}' is taken by an earlier source`] : undefined;
}

function problemOfAdapter(project: string, source: Source): Problem {
  try {
    if (source.url !== undefined) deadLetterAdapterOfUrl(source.url, source.queue ?? "");
    if (!source.copy) return undefined;
    // Opening the queue does not connect to the broker, so there is nothing to close.
    const { kind, leavesMessages, importEffect } = openDeadLetterQueue(project, source);
    return leavesMessages
      ? undefined
      : ["copy", `is not possible with ${kind}: importing ${importEffect}`];
  } catch (error) {
    if (!(error instanceof InvalidConfigError)) throw error;
    return [error.setting, error.message.slice(error.setting.length + 1)];
  }
}
