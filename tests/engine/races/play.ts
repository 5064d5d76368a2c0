// Plays two moves on a family of their own: one after the other, or one while a write of the other is held.
import { PENDING_TICKS, TICK_MS } from "../simulation/scenario.ts";
import { serve } from "./bank.ts";
import { commandNamed, type Move, type Start, WRITERS } from "./moves.ts";
import { type Outcome, readOutcomes } from "./outcome.ts";
import type { Family, Stage } from "./stage.ts";
import { bug, TIMEOUT_MS, type Trouble } from "./troubles.ts";

/** Longer than a worker postpones work, and much shorter than a timeout. */
const PAUSE_MS = 600;
/** These families share the rounds before and after their races. With more, each round renews too many waiting calls. */
const FAMILIES_AT_ONCE = 40;
/** A job has issued its one command by the end of its race, and would otherwise be polled in every later round. */
const END_JOBS = "UPDATE sagascope.replay_job SET state = 'done', open = 0 WHERE state <> 'done'";

/**
 * The bank answers no new request from the start of the first move until both have landed, so that a move is not
 * spread over the saga's later steps. `servesBetween` is the exception: the move that lands first then runs to its end.
 */
export interface Play {
  readonly moves: readonly [Move, Move];
  /** The move that starts first. */
  readonly first: 0 | 1;
  /** Which write of that move is held while the other lands, counting from 1. With 0, the move is a command that
   * waits in its lane before it reads anything, or a reply that is in flight, so the order is still sequential. */
  readonly heldAt?: number;
  /** With a reply in flight: whether it waits in the broker, and not in the service that has decided it. */
  readonly isSent?: boolean;
  /** With a reply in flight: whether it occupies its saga's lane, and has read nothing yet. */
  readonly isInLane?: boolean;
  readonly isInside?: boolean;
  readonly handsOver?: boolean;
  readonly servesBetween?: boolean;
}

export interface Played {
  readonly outcome: Outcome;
  /** The store method that was held. */
  readonly held?: string | undefined;
  /** How many writes the first move made, if none was held. */
  readonly writeCount: number;
  /** Whether requests waited at the bank between the moves. */
  readonly hasCalls: boolean;
}

export function isResolutionAndWriter({ moves: [command, other] }: Play): boolean {
  return command.kind.startsWith("resolve") && WRITERS.includes(other);
}

export async function bringIntoTrouble(
  stage: Stage,
  { story }: Trouble,
  count: number,
): Promise<readonly Family[]> {
  bug.isFixed = false;
  const families = await stage.start(count);
  await stage.run();
  for (const event of story) {
    if (event === "timeout") await stage.backend.advance(TIMEOUT_MS);
    else if (event === "pause") await stage.backend.advance(PAUSE_MS);
    else if (event === "deadline") await stage.backend.advance(PENDING_TICKS * TICK_MS);
    else if (event === "fix") bug.isFixed = true;
    else if (event === "charge")
      await Promise.all(families.map(({ account }) => account.queued?.decide("succeeds")));
    else {
      const members = await stage.read(families);
      const start = async (family: Family, at: number) =>
        (await commandNamed(event).prepare(family, members[at] ?? []))();
      await Promise.all(families.map(start));
    }
    await stage.run();
  }
  return families;
}

export async function playAll(
  stage: Stage,
  trouble: Trouble,
  plays: readonly Play[],
): Promise<readonly Played[]> {
  const played: Played[] = [];
  for (let at = 0; at < plays.length; at += FAMILIES_AT_ONCE)
    played.push(...(await playTogether(stage, trouble, plays.slice(at, at + FAMILIES_AT_ONCE))));
  return played;
}

async function playTogether(
  stage: Stage,
  trouble: Trouble,
  plays: readonly Play[],
): Promise<readonly Played[]> {
  const families = await bringIntoTrouble(stage, trouble, plays.length);
  const members = await stage.read(families);
  const prepared = [];
  for (const [at, family] of families.entries()) {
    const play = plays[at] as Play;
    family.account.waiting = [];
    const starts: Start[] = [];
    for (const move of play.moves) starts.push(await move.prepare(family, members[at] ?? []));
    prepared.push({ family, play, starts });
  }
  await stage.run();
  const results = [];
  for (const { family, play, starts } of prepared) {
    family.account.asked = family.account.waiting?.pop();
    results.push({ family, ...(await playOne(family, play, starts)) });
    if (play.moves[1].kind === "job") await stage.backend.pool.query(END_JOBS);
  }
  const pause = () => stage.backend.advance(PAUSE_MS).then(stage.run);
  await pause();
  for (const { account } of families) serve(account);
  await stage.run();
  await pause();
  const outcomes = await readOutcomes(results);
  return results.map((result, at) => ({ ...result, outcome: outcomes[at] as Outcome }));
}

async function playOne({ stage, account }: Family, play: Play, starts: readonly Start[]) {
  const { first, heldAt, isInside = false, handsOver, servesBetween } = play;
  const { gate } = stage;
  const ids: unknown[] = [undefined, undefined];
  const land = async (at: number): Promise<void> => {
    ids[at] = await starts[at]?.();
    await stage.run();
  };
  const serveOnce = async (): Promise<void> => {
    serve(account);
    await stage.run();
    account.waiting = [];
  };
  const { decision } = play.moves[first];
  if (heldAt === 0 && decision !== undefined && !play.isInLane) {
    await (play.isSent ? starts[first]?.() : account.queued?.decide(decision));
    const deliver = play.isSent ? await stage.delayReplies() : undefined;
    await land(1 - first);
    if (servesBetween) await serveOnce();
    await (deliver ? deliver().then(stage.run) : land(first));
    return { ids, writeCount: 0, hasCalls: false };
  }
  const writesBefore = gate.writeCount();
  const hold = heldAt === undefined ? undefined : gate.hold(heldAt, isInside);
  const landing = land(first);
  await Promise.race([landing, hold?.reached ?? landing]);
  const held = await hold?.find();
  const writeCount = gate.writeCount() - writesBefore;
  const other = async () => {
    await stage.idle();
    if (handsOver) await stage.handOver();
    // The database's clock stands still, and a resolution compares the time of its request with that of a late report.
    if (heldAt === 0 && isResolutionAndWriter(play)) await stage.backend.advance(1);
    await land(1 - first);
  };
  let crossing: Promise<void> | undefined;
  // An answer to the held move's own calls would be a third writer, which neither sequential order has.
  const hasOwnCalls = first === 1 && held !== undefined && Boolean(account.waiting?.length);
  if (held !== undefined) {
    crossing = other();
    await hold?.outlast(crossing);
  }
  const hasCalls = !hasOwnCalls && Boolean(account.waiting?.length);
  if (servesBetween) await serveOnce();
  // As in a sequential order, the calls that a commit starts reach the bank before the next commit can end them.
  await hold?.release(stage.run);
  await Promise.all([landing, crossing ?? other()]);
  if (hold) await stage.run();
  if (await hold?.end()) await stage.run();
  return { ids, held, writeCount, hasCalls };
}
