import { existsSync } from "node:fs";
import path from "node:path";
import { SagascopeError } from "@sagascope/core/errors";
import type { Sampling } from "@sagascope/core/internal";
import { CommandFailedError, UsageError } from "../../../cli/errors.ts";
import { plural } from "../../plural.ts";
import { PASSWORD_VARIABLE } from "../../up/broker-password.ts";
import { findConfig } from "../../up/locate-project.ts";
import { createFile, libraryOf } from "../scaffold.ts";
import { brokerOf, urlSettingOf } from "./broker-url.ts";
import { best, byFrequency, distinct } from "./collections.ts";
import { fieldText, type Row, rowOf } from "./fields.ts";
import { candidatesOf, guessOrderId, namedOrderId, ordersOf } from "./guess-order-id.ts";
import { type Plan, planProject } from "./plan.ts";
import { renderConfig } from "./render-config.ts";
import { evidenceText, namesText, shown, unobservedLines } from "./report-text.ts";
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
 * Write a configuration that observes the services on a broker.
 *
 * @throws {UsageError} if the URL is invalid, or the folder has a configuration
 * @throws {CommandFailedError} if it is interrupted, or the sample has no order id; nothing is written then
 */
export async function initFrom(
  options: InitFromOptions,
): Promise<{ readonly value: object; readonly text: string }> {
  const { cwd, signal, variables } = options;
  const broker = brokerOf(options.url);
  const existing = findConfig(cwd);
  if (existing !== undefined) throw alreadyExists(path.basename(existing));
  const survey = await takeSurvey(broker, options).finally(() => throwIfStopped(signal));
  const rows = distinct(survey.samples.map(rowOf));
  const { plan, ids } = await agreeOnOrderId(survey, rows, options);

  const url = urlSettingOf(options.url, variables);
  const linked = `${ids.size} of ${survey.samples.length}`;
  // Retention applies to a whole database, so it is set only for the embedded one, and an existing .env may name another.
  const setsRetention =
    !variables.DATABASE_URL &&
    !variables.SAGASCOPE_DATABASE_URL &&
    !existsSync(path.join(cwd, ".env"));
  const config = renderConfig(plan, { url, library: libraryOf(cwd), linked, setsRetention });
  if (!createFile(path.join(cwd, CONFIG), config)) throw alreadyExists(CONFIG);
  const created = [CONFIG];
  if (setsRetention && createFile(path.join(cwd, ".env"), `${RETENTION}\n`)) created.push(".env");

  const [example = ""] = best([...ordersOf(ids)], ([, own]) => own.length) ?? [];
  const find =
    broker === "kafka"
      ? `Then open Choreography and search for ${shown(example)}.`
      : "Then open Choreography and search for a new order's id. RabbitMQ keeps no earlier messages.";
  const lines = [
    ...unobservedLines(plan.unobserved),
    `created  ${CONFIG} (rename its observers after your services)`,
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
  const orderId = byFrequency([...ids.values()]).map(fieldText);
  const value = { created, kept: [], orderId, unobserved: plan.unobserved };
  return { value, text: lines.join("\n") };
}

/** Sample until the time is up or, on RabbitMQ, the user presses Enter. */
async function takeSurvey(broker: Survey["broker"], options: InitFromOptions): Promise<Survey> {
  const { url, listenMs, signal, note, ask } = options;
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
    return await (broker === "kafka"
      ? surveyKafka(url, signal, start)
      : surveyRabbitMq(url, options.management, signal, start));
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

/** Show the guess, and let the user accept it or name other fields. */
async function agreeOnOrderId(survey: Survey, rows: readonly Row[], options: InitFromOptions) {
  const { note, signal } = options;
  const ask = options.orderId === undefined ? options.ask : undefined;
  const fields = `The messages have these fields: ${namesText(candidatesOf(rows))}`;
  let names = options.orderId;
  for (;;) {
    const ids = names === undefined ? guessOrderId(rows) : namedOrderId(rows, names);
    const plan = planProject(survey, rows, ids, path.basename(path.resolve(options.cwd)));
    const isFound = plan.intakes.some((intake) => intake.rows.length > 0);
    const problem =
      names === undefined
        ? "no field links the sampled messages to orders"
        : `no sampled message has ${namesText(names)}`;
    if (!isFound && rows.length === 0) return refuse(plan, emptySampleText(survey, options), note);
    if (!isFound && ask === undefined)
      return refuse(plan, `${problem}; name the order id with --order-id. ${fields}`, note);
    note(
      isFound
        ? evidenceText(plan, ids, survey.samples.length)
        : `\nsagascope: ${problem}. ${fields}`,
    );
    if (ask === undefined) {
      if (names === undefined)
        note(`If that is wrong, delete ${CONFIG} and name the field with --order-id.\n`);
      return { plan, ids };
    }
    const question = isFound
      ? "Is that the order id? [Y, n, or another field] "
      : "Which field is the order id? ";
    const answer = (await ask(question, signal))?.trim();
    throwIfStopped(signal);
    if (isFound && /^(y|yes|)$/i.test(answer ?? "n")) return { plan, ids };
    const isNo = isFound && /^no?$/i.test(answer ?? "");
    const named = isNo ? await ask(`${fields}\nWhich is the order id? `, signal) : answer;
    throwIfStopped(signal);
    if (!named?.trim()) throw new CommandFailedError("no order id was chosen; nothing was written");
    names = named.split(",").map((name) => name.trim());
  }
}

function emptySampleText(
  { broker, addresses, samples }: Survey,
  { listenMs }: InitFromOptions,
): string {
  if (samples.length > 0) return "no sampled message is JSON or a CloudEvent";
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

function alreadyExists(file: string): UsageError {
  return new UsageError(`${file} already exists: rename it, or run this in another folder`);
}

function throwIfStopped(signal: AbortSignal): void {
  if (signal.aborted) throw new CommandFailedError("interrupted; nothing was written");
}
