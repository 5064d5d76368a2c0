import { readFileSync, writeFileSync } from "node:fs";
import { plural } from "@sagascope/core/internal/words";
import { z } from "zod";
import { describeDatabase } from "../../postgres-url.ts";
import type { DataFolder } from "./data-folder.ts";
import type { StackSettings } from "./stack-settings.ts";

/** The environment variable that tells a worker that its parent process answers a {@link DrainRequest}. Its value is `embedded` if that is the database. */
export const ANNOUNCE_DRAINS_VARIABLE = "SAGASCOPE_ANNOUNCE_DRAINS";

const requestSchema = z.object({
  drains: z.array(z.object({ source: z.string(), place: z.string(), effect: z.string() })),
});
const answersSchema = z.record(z.string(), z.boolean());

/** Sent by a worker before it imports from its dead-letter sources. */
export type DrainRequest = { readonly drains: readonly Drain[] };
/**
 * A dead-letter source that removes the messages it imports. `place` names its queue and server, without credentials.
 */
export type Drain = z.infer<typeof requestSchema>["drains"][number];

/** The parent's reply to a {@link DrainRequest}: the dead-letter sources that the worker must keep paused. */
export interface DrainAnswer {
  readonly paused: readonly string[];
}

/** How `up` or `dev` handles a worker's {@link DrainRequest}. */
export interface DrainNoticeOptions {
  readonly settings: Pick<StackSettings, "databaseUrl" | "sealKeys" | "variables">;
  readonly folder: DataFolder;
  readonly print: (text: string) => void;
  /** How to get the user's consent to drain a queue. Absent for `up`, which only warns. */
  readonly consent?: {
    readonly isGiven: boolean;
    /** Prompts the user; absent without a terminal. Resolves to undefined if input ends before an answer. */
    readonly ask?: (question: string) => Promise<string | undefined>;
  };
}

/**
 * Create the handler for a worker's drain requests. It warns about each queue once per run of `up` or `dev`, and asks
 * for consent once per data folder and queue.
 */
export function createDrainNotice(
  options: DrainNoticeOptions,
): (message: unknown) => Promise<DrainAnswer | undefined> {
  const allowed = new Map<string, boolean>();
  let turn: Promise<unknown> = Promise.resolve();
  const answer = async ({ drains }: DrainRequest): Promise<DrainAnswer> => {
    const fresh = drains.filter(({ place }) => !allowed.has(place));
    const refused = fresh.length === 0 ? [] : await decide(fresh, options);
    for (const drain of fresh) allowed.set(drain.place, !refused.includes(drain));
    return {
      paused: drains.filter(({ place }) => !allowed.get(place)).map(({ source }) => source),
    };
  };
  return async (message) => {
    const { data } = requestSchema.safeParse(message); // the project's code can send other IPC messages, which are ignored
    if (data === undefined) return undefined;
    const answered = turn.then(() => answer(data));
    turn = answered;
    return answered;
  };
}

/** @returns the sources that must not be drained */
async function decide(drains: readonly Drain[], options: DrainNoticeOptions): Promise<Drain[]> {
  const { folder, print, consent } = options;
  const stored = consent === undefined ? {} : readAnswers(folder.drainAnswersFile);
  const refused = consent?.isGiven ? [] : drains.filter(({ place }) => stored[place] === false);
  const others = drains.filter((drain) => !refused.includes(drain));
  if (others.length > 0) print(warningText(others, options));
  const open = others.filter(({ place }) => stored[place] !== true);
  if (open.length > 0 && (consent?.isGiven || consent?.ask)) {
    const named = open.length === others.length ? plural(open.length, "queue") : namesOf(open);
    const reply = consent.isGiven ? "y" : await consent.ask?.(`  Drain ${named}? [y/N] `);
    const isYes = /^y(es)?$/i.test(reply?.trim() ?? "");
    if (!isYes) refused.push(...open);
    const answers = Object.fromEntries(open.map(({ place }) => [place, isYes]));
    if (reply !== undefined)
      writeAnswers(folder.drainAnswersFile, { ...stored, ...answers }, print);
  }
  if (refused.length > 0)
    print(
      `sagascope: paused, because draining was declined: ${namesOf(refused)}; 'sagascope dev --yes' allows it`,
    );
  return refused;
}

function namesOf(drains: readonly Drain[]): string {
  return drains.map(({ source }) => source).join(", ");
}

function warningText(drains: readonly Drain[], { settings, folder }: DrainNoticeOptions): string {
  const { databaseUrl, sealKeys, variables } = settings;
  const database = databaseUrl
    ? `the database ${describeDatabase(databaseUrl)}`
    : `the embedded database in ${folder.postgresDir}`;
  const keys =
    sealKeys === undefined
      ? folder.sealKeysFile
      : variables.SAGASCOPE_SEAL_KEYS_FILE || "SAGASCOPE_SEAL_KEYS";
  return [
    "",
    `  WARNING: Sagascope drains ${plural(drains.length, "dead-letter queue")}:`,
    ...drains.map(({ source, place, effect }) => `    ${source}: ${place}; importing ${effect}`),
    "",
    `  The only copy of a removed message is then in ${database}`,
    `  It cannot be replayed or put back without the seal key in ${keys}`,
    "  Back up both. To try without removing anything, set 'copy' (where the broker allows it) or",
    "  'paused: true' on the source.",
    "",
  ].join("\n");
}

function readAnswers(file: string): Readonly<Record<string, boolean>> {
  try {
    return answersSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  } catch {
    return {};
  }
}

function writeAnswers(file: string, answers: object, print: (text: string) => void): void {
  try {
    writeFileSync(file, `${JSON.stringify(answers, null, 2)}\n`);
  } catch {
    print(`sagascope: warning: cannot write ${file}, so the answer applies to this run only`);
  }
}
