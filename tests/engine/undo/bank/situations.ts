// Situations that the generated runs must contain, so that a run without violations has actually tested the rules.
import type { Act, Run } from "./play.ts";

const hasAct = (wanted: Partial<Act>) => (run: Run) =>
  run.acts.some((act) =>
    Object.entries(wanted).every(([key, value]) => Object(act)[key] === value),
  );

const hasRefusal = (pattern: RegExp) => (run: Run) =>
  run.acts.some(({ kind, message = "" }) => kind === "undo" && pattern.test(message));

export const SITUATIONS: Readonly<Record<string, (run: Run) => boolean>> = {
  "an undo of a completed saga": hasAct({ kind: "undo", status: "completed", answer: "taken" }),
  "an undo of a running saga": hasAct({ kind: "undo", status: "active", by: "client" }),
  "an undo of a cancelled saga": hasAct({ kind: "undo", status: "cancelled", by: "client" }),
  "an undo of a child": hasAct({ kind: "undoChild" }),
  "a forced undo": hasAct({ kind: "undo", isForced: true, status: "completed", answer: "taken" }),
  "an undo after the window": hasRefusal(/undoWithinMs/),
  "an undo after the pivot": hasRefusal(/pivot/),
  "a record on a completed saga": hasAct({ kind: "record", status: "completed", answer: "taken" }),
  "a record on a running saga": hasAct({ kind: "record", status: "active", answer: "taken" }),
  "a refused record": hasAct({ kind: "record", answer: "refused" }),
  "a restart of a cancelled saga": hasAct({ kind: "restart", status: "cancelled" }),
  "a rewind of a cancelled saga": hasAct({ kind: "rewind", status: "cancelled" }),
  "a resumed refund": hasAct({ kind: "resume", status: "failed", answer: "taken" }),
  "an expired key": (run) => run.acts.some(({ message = "" }) => /expired/.test(message)),
  "an unknown outcome": (run) => run.letters.some(({ reason }) => reason === "unknown_outcome"),
};
