import { isLateReport } from "@sagascope/core/internal/reasons";
import {
  actionWords,
  type OperatorAction,
  outcomeWords,
  replayActionOf,
} from "@sagascope/core/internal/words";
import type { RouterOutputs } from "@/trpc/react.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { deadLetterReasonLabel } from "./letter-format.ts";

type History = RouterOutputs["deadLetters"]["history"];
type Command = History["commands"][number];

export interface HistoryLine {
  readonly id: string;
  readonly at: Date;
  readonly glyph: GlyphName;
  readonly isBad: boolean;
  /** The user who acted. Undefined for the engine's own actions. */
  readonly actor: string | undefined;
  readonly text: string;
  readonly reason: string | undefined;
}

/** A dead letter's captures and commands, plus any audit entries without a listed command, oldest first. */
export function historyLines(
  history: History,
  letter: { readonly source: string; readonly reason?: string; readonly sealKeyId: string | null },
): HistoryLine[] {
  const known = new Set(history.commands.map(({ id }) => id));
  const lines = [
    ...history.occurrences.map((occurrence) =>
      followsPutBack(occurrence, history)
        ? { ...captureLine(occurrence, ""), text: "Imported again after it was put back." }
        : captureLine(occurrence, describeOriginal(letter)),
    ),
    ...foldDryRuns(history.commands).map((command) => commandLine(command, replayActionOf(letter))),
    ...history.audit
      .filter(({ commandId }) => commandId === null || !known.has(commandId))
      .map((row) => ({
        id: `audit ${row.seq}`,
        at: row.at,
        glyph: "audit" as const,
        isBad: false,
        actor: row.actor,
        text: `${row.action}: ${row.outcome}`,
        reason: row.reason ?? undefined,
      })),
  ];
  return lines.sort((one, other) => one.at.getTime() - other.at.getTime());
}

function followsPutBack(
  { at, number }: History["occurrences"][number],
  { commands, occurrences }: History,
): boolean {
  const previous = occurrences.find((other) => other.number === number - 1);
  const last = commands.find(
    ({ dryRun, status, requestedAt }) => !dryRun && status === "done" && requestedAt <= at,
  );
  return last?.kind === "put-back" && previous !== undefined && last.requestedAt >= previous.at;
}

function describeOriginal(letter: {
  readonly reason?: string;
  readonly source: string;
  readonly sealKeyId: string | null;
}): string {
  if (letter.source === "state" || letter.reason === "unknown_outcome") return "";
  return letter.sealKeyId
    ? ` The original is sealed with key ${letter.sealKeyId}.`
    : " The original was not kept.";
}

function captureLine(
  { number, at, attempts, reason, lastError }: History["occurrences"][number],
  original: string,
): HistoryLine {
  const line = { id: `occurrence ${number}`, at, actor: undefined, reason: undefined };
  if (lastError?.name === "LateCompensation")
    return {
      ...line,
      glyph: "check",
      isBad: false,
      text: "A late reply confirmed the compensation.",
    };
  if (number > 1 && isLateReport(lastError?.name))
    return {
      ...line,
      glyph: "st-dead",
      isBad: true,
      text: "The service reported that the step succeeded.",
    };
  const tried = attempts === 0 ? "without an attempt" : `after attempt ${attempts}`;
  return {
    ...line,
    glyph: "st-dead",
    isBad: true,
    text:
      number === 1
        ? `Captured ${tried}: ${deadLetterReasonLabel(reason)}.${original}`
        : `Failed again ${tried}: ${deadLetterReasonLabel(reason)}.`,
  };
}

interface Folded extends Command {
  readonly times: number;
}

/** Merges consecutive identical dry runs by one user, since every page load starts one. */
function foldDryRuns(newestFirst: readonly Command[]): Folded[] {
  const folded: Folded[] = [];
  for (const command of newestFirst) {
    const last = folded.at(-1);
    const isSame =
      last?.dryRun === true &&
      command.dryRun &&
      last.kind === command.kind &&
      last.force === command.force &&
      last.actor === command.actor &&
      last.outcome === command.outcome &&
      last.status === command.status;
    if (isSame) folded[folded.length - 1] = { ...last, times: last.times + 1 };
    else folded.push({ ...command, times: 1 });
  }
  return folded;
}

const GLYPHS: Readonly<Record<string, GlyphName>> = { resolve: "check", replay: "replay" };

function commandLine(command: Folded, replay: OperatorAction): HistoryLine {
  const { id, kind, dryRun, force, times, actor, reason, status, outcome, requestedAt } = command;
  const action = kind === "replay" ? replay : kind;
  const chosen = `“${actionWords(action).label}”${force ? ", forced" : ""}`;
  const what = dryRun ? `ran ${times === 1 ? "a dry run" : `${times} dry runs`} of` : "chose";
  const state = { waiting: "waiting for a worker", running: "in flight" }[status] ?? status;
  const end = outcome && status !== "failed" ? outcomeWords(outcome, action, dryRun).text : state;
  return {
    id: `command ${id}`,
    // An imported message may fail again before the command that sent it has finished.
    at: (action !== "resend" && command.finishedAt) || requestedAt,
    glyph: dryRun ? "flask" : (GLYPHS[kind] ?? "audit"),
    isBad: false,
    actor,
    text: `${what} ${chosen}: ${end}`,
    reason: reason ?? undefined,
  };
}
