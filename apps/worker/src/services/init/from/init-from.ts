import { readFileSync } from "node:fs";
import path from "node:path";
import { env } from "node:process";
import type { Project } from "@sagascope/core";
import { SagascopeError } from "@sagascope/core/errors";
import { openKafkaSampler, type Sampling } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { listPresentEnvFiles } from "../../../cli/env-mode.ts";
import { CommandFailedError, UsageError } from "../../../cli/errors.ts";
import { PASSWORD_VARIABLE } from "../../up/broker-password.ts";
import { findConfig } from "../../up/locate-project.ts";
import { loadProject } from "../../worker/load-project.ts";
import { createFile, libraryOf } from "../scaffold.ts";
import { findAdditions, orderIdIn } from "./additions.ts";
import { agreeOnServices } from "./agree-on-services.ts";
import { brokerOf, urlSettingOf } from "./broker-url.ts";
import { best, byFrequency, distinct } from "./collections.ts";
import { fieldText, findNamed, type Row, rowOf } from "./fields.ts";
import { candidatesOf, guessOrderId, namedOrderId, ordersOf } from "./guess-order-id.ts";
import { isAddressName, typeCandidatesOf } from "./guess-types.ts";
import { type ConnectionFile, loadConnectionFile } from "./kafka-connection-file.ts";
import { type Plan, planProject } from "./plan.ts";
import { renderAdditions, renderConfig } from "./render-config.ts";
import { evidenceText, namesText, proposalLines, shown, unobservedLines } from "./report-text.ts";
import type { Survey } from "./survey.ts";
import { surveyKafka } from "./survey-kafka.ts";
import { surveyRabbitMq } from "./survey-rabbitmq.ts";

const CONFIG = "sagascope.config.ts";
const RETENTION = "SAGASCOPE_KEEP_EVENTS=30d";
const PROGRESS_MS = 5_000;

export interface InitFromOptions {
  readonly url: string;
  readonly management?: string | undefined;
  /** The fields that hold the order id. By default they are guessed. */
  readonly orderId?: readonly string[] | undefined;
  /** The fields that make up an event's type. By default they are guessed. */
  readonly type?: readonly string[] | undefined;
  /** The patterns that select topics or exchanges. */
  readonly scope?: readonly string[] | undefined;
  /** The module with Kafka's connection settings. */
  readonly connection?: string | undefined;
  readonly listenMs: number;
  readonly cwd: string;
  readonly variables: Readonly<Record<string, string | undefined>>;
  readonly signal: AbortSignal;
  readonly note: (text: string) => void;
  /** Prompts the user; absent without a terminal. Resolves to undefined if input ends or the signal is aborted. */
  readonly ask?:
    | ((question: string, signal: AbortSignal) => Promise<string | undefined>)
    | undefined;
}

/**
 * Write a configuration that observes the services on a broker. If the folder has one, print what it lacks instead.
 *
 * @throws {UsageError} if the URL or an option is invalid
 * @throws {CommandFailedError} if it is interrupted, or the sample has no order id; nothing is written then
 */
export async function initFrom(
  options: InitFromOptions,
): Promise<{ readonly value: object; readonly text: string }> {
  const { cwd, signal, variables } = options;
  const broker = brokerOf(options.url);
  if (broker === "kafka" && options.management !== undefined)
    throw new UsageError("--management is only for RabbitMQ");
  if (broker === "rabbitmq" && options.connection !== undefined)
    throw new UsageError(
      "--connection is only for Kafka; name RabbitMQ's CA in NODE_EXTRA_CA_CERTS",
    );
  const connection =
    options.connection === undefined
      ? undefined
      : await loadConnectionFile(options.connection, cwd);
  const existing = findConfig(cwd);
  const project = existing === undefined ? undefined : await loadExisting(existing);
  const survey = await takeSurvey(broker, options, connection).finally(() =>
    throwIfStopped(signal),
  );
  const rows = distinct(survey.samples.map(rowOf));
  const { plan: guessed, ids } = await agreeOnFields(survey, rows, project, options);
  const dialogue = { note: options.note, ask: (question: string) => prompt(options, question) };
  const plan = project === undefined ? await agreeOnServices(guessed, ids, dialogue) : guessed;

  const url = urlSettingOf(options.url, variables);
  const linked = `${ids.size} of ${survey.samples.length}`;
  // Retention applies to a whole database, so it is set only for the embedded one, and an existing env file may name another.
  const setsRetention =
    !variables.DATABASE_URL &&
    !variables.SAGASCOPE_DATABASE_URL &&
    listPresentEnvFiles(cwd).length === 0;
  const rendering = {
    ...{ url, library: libraryOf(cwd), linked, setsRetention },
    ...{ connection: connection?.specifier, management: survey.management, scope: options.scope },
  };
  const found = {
    orderId: byFrequency([...ids.values()]).map(fieldText),
    types: distinct(plan.observers.flatMap(({ types }) => types)),
    unobserved: plan.unobserved,
  };
  if (existing !== undefined && project !== undefined) {
    const file = path.basename(existing);
    const additions = findAdditions(project, survey, plan, ids);
    const lines = renderAdditions(additions, rendering, readFileSync(existing, "utf8"));
    const result =
      lines.length === 0
        ? [`${file} covers everything that was sampled.`]
        : [`No file was changed. Add these lines to ${file}, and restart:`, "", ...lines];
    return {
      value: { created: [], kept: [file], ...found, additions: lines.join("\n") },
      text: [...unobservedLines(plan.unobserved), ...result].join("\n"),
    };
  }

  if (!createFile(path.join(cwd, CONFIG), renderConfig(plan, rendering)))
    throw new UsageError(`${CONFIG} was created meanwhile; run this again to compare with it`);
  const created = [CONFIG];
  if (setsRetention && createFile(path.join(cwd, ".env"), `${RETENTION}\n`)) created.push(".env");

  const [example = ""] = best([...ordersOf(ids)], ([, own]) => own.length) ?? [];
  const find =
    broker === "kafka"
      ? `Then open Choreography and search for ${shown(example)}.`
      : "Then open Choreography and search for a new order's id. RabbitMQ keeps no earlier messages.";
  const lines = [
    ...unobservedLines(plan.unobserved),
    `created  ${CONFIG}`,
    ...proposalLines(plan),
    created.includes(".env")
      ? "created  .env (events are stored unmasked, and deleted after 30 days)"
      : `Events are stored unmasked. To delete all of the database's events after 30 days, add to .env: ${RETENTION}`,
    "",
    "Run it:   npx sagascope up",
    ...(url.kind === "password"
      ? [
          `It asks for the broker's password, which was not saved. Without a terminal, set ${PASSWORD_VARIABLE}.`,
        ]
      : []),
    ...(url.kind === "variable" ? [`It reads the broker's URL from ${url.name}.`] : []),
    find,
  ];
  return { value: { created, kept: [], ...found }, text: lines.join("\n") };
}

/** Load the project, whose file may read the broker's password. */
async function loadExisting(file: string): Promise<Project> {
  const given = env[PASSWORD_VARIABLE];
  // The project's brokers never connect here, so any password will do.
  env[PASSWORD_VARIABLE] = given || "unused";
  try {
    return await loadProject(file);
  } catch (cause) {
    const problem = `cannot load ${path.basename(file)} to compare with it: ${(cause as Error).message}`;
    throw new CommandFailedError(problem, { cause });
  } finally {
    if (given === undefined) delete env[PASSWORD_VARIABLE];
    else env[PASSWORD_VARIABLE] = given;
  }
}

/** Sample until the time is up or, on RabbitMQ, the user presses Enter. */
async function takeSurvey(
  broker: Survey["broker"],
  options: InitFromOptions,
  connection: ConnectionFile | undefined,
): Promise<Survey> {
  const { url, scope, listenMs, signal, note, ask } = options;
  const done = new AbortController();
  const stop = AbortSignal.any([signal, done.signal]);
  const timers: NodeJS.Timeout[] = [];
  const start = (addresses: number): Sampling => {
    let count = 0;
    const report = () => stop.aborted || note(`  ${plural(count, "message")} so far`);
    timers.push(
      setTimeout(() => done.abort(), listenMs),
      setInterval(report, PROGRESS_MS),
    );
    if (broker === "kafka") note(`Reading the newest records of ${plural(addresses, "topic")}.`);
    else {
      const listening = `Listening to ${plural(addresses, "exchange")} for ${listenMs / 1_000} s. Place a few orders now`;
      if (ask === undefined) note(`${listening}.`);
      void ask?.(`${listening}, and press Enter to stop sooner.\n`, stop).then((line) => {
        if (line !== undefined) done.abort();
      });
    }
    return {
      stop,
      onProgress(sampled) {
        count = sampled;
      },
    };
  };
  try {
    const surveying = { url, scope, signal, start, note };
    return await (broker === "kafka"
      ? surveyKafka(await openKafkaSampler(url, connection?.settings), surveying)
      : surveyRabbitMq(surveying, options.management));
  } catch (cause) {
    if (!(cause instanceof SagascopeError) || cause.code !== "BROKER_UNAVAILABLE") throw cause;
    const advice = "check that it is running, and the URL's scheme, host and port";
    throw new CommandFailedError(`cannot reach the broker (${cause.message}); ${advice}`, {
      cause,
    });
  } finally {
    done.abort();
    for (const timer of timers) clearTimeout(timer);
  }
}

/** Show the order id and the types, and let the user accept them or name other fields. */
async function agreeOnFields(
  survey: Survey,
  rows: readonly Row[],
  project: Project | undefined,
  options: InitFromOptions,
) {
  const { note } = options;
  const ask = (question: string) => prompt(options, question);
  const fields = `The messages have these fields: ${namesText(candidatesOf(rows))}`;
  const all = distinct(rows.flatMap(({ values }) => [...values.keys()]));
  /** The fields that the user names instead; undefined if the guess is accepted. */
  const correct = async (question: string | undefined, what: string, choices: string) => {
    const answer = question && (await ask(`${question} [Y, n, or another field] `));
    if (question && /^(y|yes|)$/i.test(answer ?? "n")) return undefined;
    const named = /^(no?|)$/i.test(answer ?? "")
      ? await ask(`${choices}\nWhich is the ${what}? `)
      : answer;
    if (!named) throw new CommandFailedError(`no ${what} was chosen; nothing was written`);
    return named.split(",").map((name) => name.trim());
  };
  const guess = () => (project === undefined ? guessOrderId(rows) : orderIdIn(project, rows));
  let { orderId: names, type: typeNames } = options;
  let asksForId = options.ask !== undefined && names === undefined;
  const asksForType = options.ask !== undefined && typeNames === undefined;
  for (;;) {
    const ids = names === undefined ? guess() : namedOrderId(rows, names);
    const plan = planProject(
      survey,
      rows,
      ids,
      path.basename(path.resolve(options.cwd)),
      typeNames,
    );
    const isFound = plan.intakes.some((intake) => intake.rows.length > 0);
    const problem =
      names === undefined
        ? "no field links the sampled messages to orders"
        : `no sampled message has ${namesText(names)}`;
    if (!isFound && rows.length === 0) return refuse(plan, emptySampleText(survey, options), note);
    if (!isFound && !asksForId)
      return refuse(plan, `${problem}; name the order id with --order-id. ${fields}`, note);
    const unknown =
      typeNames?.filter((name) => !isAddressName(name) && !findNamed(all, name)) ?? [];
    const typeProblem = `no sampled message has ${namesText(unknown)}`;
    if (unknown.length > 0 && !asksForType) return refuse(plan, `--type: ${typeProblem}`, note);
    if (isFound && unknown.length === 0) note(evidenceText(plan, ids, survey.samples.length));
    else note(`\nsagascope: ${isFound ? typeProblem : problem}.`);
    if (asksForId) {
      const other = await correct(
        isFound ? "Is that the order id?" : undefined,
        "order id",
        fields,
      );
      names = other ?? names;
      if (other !== undefined) continue;
      asksForId = false;
    }
    if (!asksForType) {
      if (options.ask === undefined && project === undefined && (names && typeNames) === undefined)
        note(`If that is wrong, delete ${CONFIG} and name the field with --order-id or --type.\n`);
      return { plan, ids };
    }
    const question = unknown.length === 0 ? "Are those the event types?" : undefined;
    const choices = `These fields could name a step: ${namesText(typeCandidatesOf(rows))}`;
    typeNames = await correct(question, "event type", choices);
    if (typeNames === undefined) return { plan, ids };
  }
}

async function prompt({ ask, signal }: InitFromOptions, question: string) {
  const answer = (await ask?.(question, signal))?.trim();
  throwIfStopped(signal);
  return answer;
}

function emptySampleText(
  { broker, addresses, samples, consumers }: Survey,
  { listenMs, scope }: InitFromOptions,
): string {
  if (samples.length > 0) return "no sampled message is JSON or a CloudEvent";
  if (addresses.length === 0 && scope !== undefined)
    return "--topics matches nothing that can be observed";
  if (addresses.length === 0 && consumers.length > 0)
    return "the services' queues are bound to no exchange that can be observed. NestJS uses one only with 'wildcards: true' or a fanout exchange";
  if (addresses.length === 0)
    return broker === "kafka"
      ? "found no topic to observe; start your services, and check the account's ACLs"
      : "found no exchange to observe; start your services, and check the URL's virtual host";
  return broker === "kafka"
    ? "the topics have no records; place an order and try again"
    : `no message arrived in ${listenMs / 1_000} s; place an order while it listens, or raise --listen`;
}

function refuse({ unobserved }: Plan, problem: string, note: (text: string) => void): never {
  for (const line of unobservedLines(unobserved)) note(line);
  throw new CommandFailedError(`nothing was written: ${problem}`);
}

function throwIfStopped(signal: AbortSignal): void {
  if (signal.aborted) throw new CommandFailedError("interrupted; nothing was written");
}
