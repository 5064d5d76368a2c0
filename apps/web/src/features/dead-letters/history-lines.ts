import { LOOKUP_OUTCOMES } from "@/lib/replay-outcomes.ts";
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
    ...foldDryRuns(history.commands).map((command) =>
      letter.source === "external" && command.kind === "replay" && command.outcome === "processed"
        ? sentLine(command)
        : commandLine(command, letter.reason === "unknown_outcome"),
    ),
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

/**
 * The history line for sending an imported message. It uses the command's request time, because the message may fail
 * again before the command finishes.
 */
function sentLine(command: Folded): HistoryLine {
  const text = `${describeCommand(command)}: ${command.dryRun ? "would be sent" : "sent"}`;
  return { ...commandLine(command, false), at: command.requestedAt, text };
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
      last.actor === command.actor &&
      last.outcome === command.outcome &&
      last.status === command.status;
    if (isSame) folded[folded.length - 1] = { ...last, times: last.times + 1 };
    else folded.push({ ...command, times: 1 });
  }
  return folded;
}

const GLYPHS: Readonly<Record<string, GlyphName>> = { resolve: "check", replay: "replay" };

function commandLine(command: Folded, compensates: boolean): HistoryLine {
  const { id, kind, dryRun, actor, reason, requestedAt, finishedAt } = command;
  return {
    id: `command ${id}`,
    at: finishedAt ?? requestedAt,
    glyph: dryRun ? "flask" : (GLYPHS[kind] ?? "audit"),
    isBad: false,
    actor,
    text: `${describeCommand(command)}: ${endWords(command, compensates)}`,
    reason: reason ?? undefined,
  };
}

function describeCommand({ kind, dryRun, force, times }: Folded): string {
  if (kind === "put-back") return dryRun ? "ran a dry run of a put-back" : "put it back";
  if (kind === "lookup") return dryRun ? "ran a dry run of a lookup" : "asked the provider";
  if (dryRun) return times === 1 ? "ran a dry run" : `ran ${times} dry runs`;
  if (kind === "resolve") return "resolved it without a replay";
  return force ? "replayed it, forced" : "replayed it";
}

const DRY_ENDS: Readonly<Record<string, string>> = {
  processed: "would be processed",
  retrying: "would be retried",
  requested: "would request the compensation",
  duplicate: "would change nothing",
  ignored: "would be ignored",
  dead_lettered: "would fail again",
  refused: "would be refused",
};
const REAL_ENDS: Readonly<Record<string, string>> = {
  processed: "processed",
  retrying: "retrying",
  requested: "compensation requested",
  pending: "pending at its provider",
  duplicate: "changed nothing",
  ignored: "ignored",
  dead_lettered: "failed again",
  refused: "refused",
};

function endWords({ kind, status, outcome, dryRun }: Command, compensates: boolean): string {
  if (status === "waiting") return "waiting for a worker";
  if (status === "failed") return "failed";
  if (outcome === "unknown") return "not confirmed, may have arrived";
  if (kind === "resolve" || kind === "put-back") return status === "done" ? "done" : status;
  if (status === "running" && outcome === null) return "in flight";
  if (kind === "lookup" && outcome !== "refused")
    return dryRun ? "would ask" : (LOOKUP_OUTCOMES[outcome ?? ""] ?? "no answer");
  if (compensates && outcome === "retrying")
    return dryRun ? "would run the compensation" : "compensating";
  if (compensates && outcome === "processed") return "compensated";
  return (dryRun ? DRY_ENDS : REAL_ENDS)[outcome ?? ""] ?? outcome ?? status;
}
