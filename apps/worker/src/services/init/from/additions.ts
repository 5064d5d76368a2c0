import type { Project } from "@sagascope/core";
import { findSender, matchesAddress } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { byFrequency, distinct } from "./collections.ts";
import { fieldText, type Row } from "./fields.ts";
import { guessOrderId, type IdFields, namedOrderId } from "./guess-order-id.ts";
import { serviceNameOf } from "./guess-services.ts";
import {
  type Expected,
  expectedOf,
  observersOf,
  type Plan,
  receiversOf,
  withSafeNames,
} from "./plan.ts";
import { eventOf, type StoredEvent } from "./read-event.ts";
import type { Survey } from "./survey.ts";

/** What a project lacks of a plan. */
export interface Additions {
  /** The entries to add. */
  readonly plan: Plan;
  /** The project's topic for them. */
  readonly topic: string;
  /** The lists of existing entries that lack items. */
  readonly extensions: readonly Extension[];
}

export interface Extension {
  readonly entry: "intake of exchange" | "observer" | "receiver";
  readonly name: string;
  readonly list: "routingKeys" | "types";
  readonly items: readonly string[];
}

/** The guess, unless the project reads another order id from the same messages. Then the project's fields count. */
export function orderIdIn(project: Project, rows: readonly Row[]): IdFields {
  const guess = guessOrderId(rows);
  const read = rows.flatMap((row) => {
    const subject = storedBy(project, row)?.subject;
    const own = [...row.values].filter(([, value]) => subject?.endsWith(value));
    const longest = Math.max(...own.map(([, value]) => value.length));
    const fields = own.flatMap(([field, value]) => (value.length === longest ? field : []));
    return fields.length === 0 ? [] : [{ row, fields }];
  });
  const agreeing = read.filter(({ row, fields }) => fields.includes(guess.get(row) ?? ""));
  if (agreeing.length * 2 >= read.length) return guess;
  const names = [...groupBy(read, ({ row }) => row.sample.address).values()].map(
    (own) => byFrequency(own.flatMap(({ fields }) => fields))[0],
  );
  return namedOrderId(rows, byFrequency(names).map(fieldText));
}

/** Compare a plan with the project. Where the project has an intake, its own `decode` gives the types. */
export function findAdditions(
  project: Project,
  survey: Survey,
  plan: Plan,
  ids: IdFields,
): Additions {
  const topics = plan.intakes.map(({ name }) => intakesAt(project, name)[0]?.topic);
  const [topic = "bus"] = byFrequency(topics);
  const topicOf = ({ sample }: Row) => intakesAt(project, sample.address)[0]?.topic ?? topic;
  // Sagascope's own topics are named after the project's, behind any prefix.
  const foreign = plan.intakes.filter(
    ({ name }) =>
      !project.intakes?.some(
        ({ from }) => typeof from === "string" && `.${name}`.endsWith(`.${from}`),
      ),
  );
  const intakes = foreign.filter(({ name }) => intakesAt(project, name).length === 0);
  const events = foreign.flatMap(expectedOf).flatMap((one): Expected[] => {
    if (intakesAt(project, one.row.sample.address).length === 0) return [one];
    const stored = storedBy(project, one.row);
    if (stored?.subject === undefined) return [];
    return [{ ...one, type: stored.type, source: one.source && stored.source }];
  });

  const extensions: Extension[] = [];
  const extend = (entry: Extension["entry"], name: string, items: readonly string[]) => {
    const list = entry === "intake of exchange" ? "routingKeys" : "types";
    if (items.length > 0) extensions.push({ entry, name, list, items: distinct(items) });
  };
  for (const { name, routingKeys = [], isFanout } of plan.intakes) {
    const bound = intakesAt(project, name).flatMap(({ from }) =>
      typeof from === "string" ? [] : (from.routingKeys ?? from.routingKey ?? []),
    );
    const isBound = (key: string) =>
      bound.some(
        (one) => one === "#" || matchesAddress("amqp", one, key.replace("#", "#.#")) || one === key,
      );
    const missing = routingKeys.filter((key) => !isBound(key));
    if (bound.length > 0 && !isFanout) extend("intake of exchange", name, missing);
  }

  const observers = project.observers ?? [];
  const senders = groupBy(events, ({ row, type, source = "", sender }) => {
    const own = observers.filter((one) => one.topic === topicOf(row));
    const name = findSender({ observers }, { topic: topicOf(row), source, type });
    return (
      own.find((one) => one.name === name) ??
      own.find((one) => one.name === sender && (one.source ?? source) === source)
    );
  });
  for (const [observer, own] of senders) {
    const missing = own.filter(({ type }) => observer?.types?.includes(type) === false);
    extend(
      "observer",
      observer?.name ?? "",
      missing.map(({ type }) => type),
    );
  }
  const newObservers = [
    ...observersOf(senders.get(undefined) ?? [], ids),
    ...plan.observers.filter(
      ({ source, types }) => types.length === 0 && intakes.some(({ name }) => name === source),
    ),
  ];

  const receivers = project.receivers ?? [];
  const newReceivers = receiversOf(survey, events).filter(({ name, address, types }) => {
    const own = receivers.filter((one) =>
      (one.queue ?? one.group) === undefined
        ? one.name === name
        : (one.queue ?? one.group) === address,
    );
    const missing = types.filter((type) => !own.some((one) => one.types.includes(type)));
    if (own[0] !== undefined) extend("receiver", own[0].name, missing);
    return own.length === 0;
  });
  const sources = project.deadLetterSources ?? [];
  // An adapter does not reveal its queue.
  const newSources = plan.deadLetterSources.filter(
    ({ name, queue }) =>
      !sources.some((one) =>
        one.adapter
          ? serviceNameOf(one.name) === serviceNameOf(name)
          : (one.queues ?? [one.queue]).includes(queue),
      ),
  );
  const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
  return {
    topic,
    extensions,
    plan: {
      ...plan,
      intakes,
      observers: withSafeNames(newObservers, ...namesOf(observers)),
      receivers: withSafeNames(newReceivers, ...namesOf(receivers)),
      deadLetterSources: withSafeNames(newSources, project.name, ...namesOf(sources)),
    },
  };
}

function intakesAt({ intakes = [] }: Project, address: string): NonNullable<Project["intakes"]> {
  return intakes.filter(
    ({ from }) => typeof from === "object" && (from.topic ?? from.exchange) === address,
  );
}

function storedBy(project: Project, { sample }: Row): StoredEvent | undefined {
  const [intake] = intakesAt(project, sample.address);
  const event = intake && eventOf(sample, intake.decode);
  return typeof event === "object" ? event : undefined;
}
