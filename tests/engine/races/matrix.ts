// Generates the cells of a troubled state, and judges each interleaving by the sequential orders of the same moves.
import { COMMANDS, type Command, JOBS, type Move, request, WRITERS } from "./moves.ts";
import type { Outcome } from "./outcome.ts";
import {
  bringIntoTrouble,
  isResolutionAndWriter,
  type Play,
  type Played,
  playAll,
} from "./play.ts";
import type { Stage } from "./stage.ts";
import type { Trouble } from "./troubles.ts";

export interface Cell {
  /** Such as `skipped refund / restart / late refund`. */
  readonly name: string;
  readonly moves: readonly [Command, Move];
  /** The writer's kind. */
  readonly writer: string;
  readonly handsOver: boolean;
}

export interface Verdict {
  readonly cell: Cell;
  readonly races: readonly Play[];
  readonly violations: readonly string[];
}

/** Every pair of moves, whether or not the state allows it. Two commands form one cell, in which each is held in turn. */
export function listCells({ name: state, isInChild }: Trouble): readonly Cell[] {
  return COMMANDS.flatMap((command, at) => {
    const cell = (move: Move, writer: string, handsOver = false): Cell => ({
      name: `${state} / ${command.name} / ${move.name}${handsOver ? " across a hand-over" : ""}`,
      moves: [command, move],
      writer,
      handsOver,
    });
    const isRelative = ({ needs }: Move) => needs?.isAtParent !== command.isAtParent;
    // One worker runs the commands of a lane in turn. The saga without a parent shows that.
    const isNew = (move: Move) => !isInChild || isRelative(move);
    const seconds = COMMANDS.slice(at);
    return [
      ...WRITERS.map((move) => cell(move, move.kind)),
      ...JOBS.filter(isNew).map((job) => cell(job, "job")),
      ...seconds
        .filter(isNew)
        .map((second) => cell(second, isRelative(second) ? "relative's command" : "command")),
      ...seconds.map((second) => cell(second, "hand-over", true)),
    ];
  });
}

/** The cells whose commands a dry run allows in this state, and whose writer can occur in it. */
export async function keepPossible(
  stage: Stage,
  trouble: Trouble,
  cells: readonly Cell[],
): Promise<readonly Cell[]> {
  const possible = new Set<Move>();
  for (const family of await bringIntoTrouble(stage, trouble, 1)) {
    const [members = []] = await stage.read([family]);
    const moves = new Set(cells.flatMap(({ moves }) => moves));
    const dryRuns = new Map<Command | undefined, string>();
    for (const command of new Set([...moves].map(({ needs }) => needs))) {
      const one = command?.requestFor(members);
      if (one) dryRuns.set(command, await request(family, one, true));
    }
    await stage.run();
    for (const move of moves) {
      const dryRun = await stage.backend.findCommand(dryRuns.get(move.needs) ?? "");
      const { outcome, refusals } = Object(dryRun?.result);
      const isAllowed = dryRun?.status === "done" && outcome !== "duplicate" && !refusals.length;
      // A job selects only open dead letters, although a single command may also name a resolved one.
      const target = move.needs?.requestFor(members)?.target;
      const letterId = target && "letterId" in target ? target.letterId : undefined;
      const letter = members.flatMap(({ letters }) => letters).find(({ id }) => id === letterId);
      if (move.kind === "job" && letter?.resolution) continue;
      if (await (move.appliesTo?.(family) ?? isAllowed)) possible.add(move);
    }
  }
  return cells.filter(({ moves }) => moves.every((move) => possible.has(move)));
}

export async function judgeCells(
  stage: Stage,
  trouble: Trouble,
  cells: readonly Cell[],
): Promise<readonly Verdict[]> {
  const played = new Map<string, Played>();
  const resultOf = (play: Play) => played.get(describePlay(play)) as Played;
  const playNew = async (plays: readonly Play[]): Promise<void> => {
    const distinct = new Map(plays.map((play) => [describePlay(play), play]));
    const fresh = [...distinct]
      .filter(([name]) => !played.has(name))
      // The second worker slows every round after it has started.
      .sort(([, one], [, other]) => Number(one.handsOver ?? 0) - Number(other.handsOver ?? 0));
    const results = await playAll(
      stage,
      trouble,
      fresh.map(([, play]) => play),
    );
    for (const [at, [name]] of fresh.entries()) played.set(name, results[at] as Played);
  };
  /** A play with calls between a command and an answer also has a form in which the bank answers them there. */
  const withServed = (play: Play): readonly Play[] =>
    resultOf(play).hasCalls && !play.isInside && WRITERS.includes(play.moves[1])
      ? [play, { ...play, servesBetween: true }]
      : [play];
  const ordersOf = ({ moves }: Cell): readonly Play[] => [
    { moves, first: 0 },
    { moves, first: 1 },
  ];
  const racesOf = (cell: Cell): readonly Play[] =>
    ordersOf(cell).flatMap((order) => listRaces(cell, order, resultOf(order).writeCount));

  await playNew(cells.flatMap(ordersOf));
  await playNew([...cells.flatMap(ordersOf).flatMap(withServed), ...cells.flatMap(racesOf)]);
  await playNew(cells.flatMap(racesOf).flatMap(withServed));
  /** A held command keeps its saga from reacting to the other move. So does one that has yet to read its facts.
   * A service whose reply is held has decided already, which it also has while its reply is in flight. */
  const referencesOf = (cell: Cell, race: Play): readonly Play[] => {
    const orders = ordersOf(cell).flatMap(withServed);
    const isMatched = orders.some(
      (one) => compare(resultOf(one).outcome, resultOf(race).outcome) === "",
    );
    const move = race.moves[race.first];
    const canWait = move.decision !== undefined || (isCommand(move) && !race.isInside);
    if (isMatched) return orders;
    // A resolution that is requested before a late report commits, and runs after it, is refused.
    if (race.first === 1 && race.isInside && isResolutionAndWriter(race))
      orders.push({ moves: race.moves, first: 0, heldAt: 0 });
    if (!canWait) return orders;
    const waiting = { ...race, heldAt: 0 };
    if (!move.decision) return [...orders, waiting];
    // A saga pauses at the step that it has reached when a late refund is reported, so that moment matters.
    const inLane =
      move.kind === "late refund" ? [{ ...waiting, isInside: false, isInLane: true }] : [];
    return [...orders, waiting, { ...waiting, isSent: true }, ...inLane];
  };
  await playNew(
    cells.flatMap((cell) =>
      racesOf(cell)
        .flatMap(withServed)
        .flatMap((race) => referencesOf(cell, race)),
    ),
  );
  return cells.map((cell) => {
    const races = racesOf(cell).flatMap(withServed);
    const violations = races.flatMap((race) => {
      const { outcome, held } = resultOf(race);
      const title = `${cell.name}: ${describePlay(race)}`;
      if (held === undefined) return `${title}: the hold was not reached${compare([], outcome)}`;
      const orders = referencesOf(cell, race);
      const differences = orders.map((order) => compare(resultOf(order).outcome, outcome));
      if (differences.includes("")) return [];
      const details = orders.map((order, at) => `\n  ${describePlay(order)}:${differences[at]}`);
      return `${title} (${held}) differs from${details.join("")}`;
    });
    return { cell, races, violations };
  });
}

/** A command is held at its commit, and any other writer at each of its writes. */
function listRaces({ writer, handsOver }: Cell, order: Play, writeCount: number): readonly Play[] {
  const { moves, first } = order;
  if (first === 1 && moves[0] === moves[1]) return [];
  const holds = Array.from({ length: isCommand(moves[first]) ? 1 : writeCount }, (_, at) => at + 1);
  // A second command would only wait for the audit log's lock.
  const goesInside = [
    "late success",
    "late refund",
    "finding applied",
    "pending call found applied",
  ].includes(writer);
  return holds.flatMap((heldAt) => [
    { ...order, heldAt, handsOver },
    ...(goesInside ? [{ ...order, heldAt, isInside: true }] : []),
  ]);
}

function isCommand(move: Move): boolean {
  return move.kind === "job" || COMMANDS.some((one) => one === move);
}

function describePlay(play: Play): string {
  const { moves, first, heldAt, isSent, isInside, handsOver, servesBetween } = play;
  const [one, other] = [moves[first].name, moves[1 - first]?.name];
  const served = servesBetween ? " and its calls" : "";
  if (heldAt === undefined) return `${first + 1}. ${one}${served}, then ${other}`;
  const place = isSent ? "in the broker " : play.isInLane ? "in its lane " : "";
  if (heldAt === 0)
    return `${first + 1}. ${one} waits ${place}for ${handsOver ? "a hand-over and " : ""}${other}${served}`;
  const where = isInside ? "before COMMIT" : "at the port";
  return `write ${heldAt} of ${first + 1}. ${one} held ${where} for ${handsOver ? "a hand-over and " : ""}${other}${served}`;
}

/** @returns the lines that only one of them has */
function compare(expected: Outcome, actual: Outcome): string {
  const only = (lines: Outcome, others: Outcome, sign: string) => {
    const left = [...others];
    return lines
      .filter((line) => !left.includes(line) || !left.splice(left.indexOf(line), 1))
      .map((line) => `\n    ${sign} ${line}`);
  };
  return [...only(expected, actual, "-"), ...only(actual, expected, "+")].join("");
}
