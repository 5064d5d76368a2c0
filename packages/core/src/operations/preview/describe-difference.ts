import { type ContextChange, diffContext } from "../../instances/context-diff.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { unrecordedMarker } from "../../kernel/redaction/errors.ts";
import { redactWhatFits } from "../../kernel/redaction/redact-what-fits.ts";
import type { Redactor } from "../../kernel/redaction/redactor.ts";
import { outlineJson, type StepOutline } from "./step-outline.ts";

/**
 * The kinds of difference, most significant first. `values` means that only stored data differs, such as the context.
 */
export const DIFFERENCE_KINDS = [
  "failure",
  "states",
  "calls",
  "timers",
  "events",
  "values",
] as const;
export type DifferenceKind = (typeof DIFFERENCE_KINDS)[number];

/** How a planned step differs from the recorded one. Everything in it is redacted. */
export interface Difference {
  readonly kind: DifferenceKind;
  /**
   * A description that completes the sentence "The instance …". It contains no data values, so that it can identify a
   * group.
   */
  readonly title: string;
  /** `before` is the recorded value, and `after` the new one. */
  readonly changes: readonly ContextChange[];
  readonly error?: string;
}

/**
 * Matches the generated id of a spawned actor (see `sessionIdOf`). The id differs between instances, so keeping it in a
 * path would put each instance in its own group.
 */
const SPAWNED_ID = /x:[\da-f]{24}:(\d+)/g;
const MASKED = "***";
const CHANGES_MAX = 10;
const NAMES_MAX = 3;
const VALUE_CHARACTERS_MAX = 200;

/**
 * Compare the outlines of a recorded and a planned step. Raw values are compared, and then redacted for display.
 *
 * @param snapshots - the snapshots of both steps, which hold the masks for stored errors
 * @param known - other data with secrets that a value may quote
 */
export function describeDifference(
  recorded: StepOutline,
  planned: StepOutline,
  snapshots: readonly JsonValue[],
  known: () => unknown,
  redactor: Redactor,
): Difference | undefined {
  if (JSON.stringify(recorded) === JSON.stringify(planned)) return undefined;
  const [before, after] = [outlineJson(recorded), outlineJson(planned)];
  const raw = diffContext(before, after);
  if (raw.length === 0) return undefined;
  const [shownBefore = null, shownAfter = null] = [recorded, planned].map((outline) =>
    redacted(outlineJson(outline, ...snapshots), redactor),
  );
  const visible = diffContext(shownBefore, shownAfter);
  // Report a change inside a masked value at the path of that value, because the keys below it may be secret too.
  const masked = diffContext(shownBefore, before)
    .filter(({ kind, path }) => kind === "changed" && raw.some((one) => isWithin(one.path, path)))
    .filter(({ path }) => !visible.some((one) => one.path === path))
    .map((change) => ({ ...change, before: MASKED, after: MASKED }));
  const all = [...visible, ...masked].map((change) => ({
    ...change,
    path: change.path.replace(SPAWNED_ID, "actor $1"),
  }));
  const kind =
    DIFFERENCE_KINDS.find((one) => raw.some(({ path }) => kindOf(path) === one)) ?? "values";
  const own = all.filter(({ path }) => kindOf(path) === kind);
  const others = all.filter(({ path }) => kindOf(path) !== kind);
  const secrets = [snapshots, known()];
  const changes = [...own, ...others].filter(({ path }) => !isWithin(path, "states"));
  return {
    kind,
    title: redactor.redactText(titleOf(kind, recorded, planned, own)),
    changes: changes.slice(0, CHANGES_MAX).map((change) => brief(change, secrets, redactor)),
  };
}

function redacted(value: JsonValue, redactor: Redactor): JsonValue {
  try {
    return redactWhatFits(redactor, value).value;
  } catch (error) {
    return unrecordedMarker(error);
  }
}

/**
 * Shorten a change's values for display, and mask known secrets in them: new code may copy a secret to a field that is
 * not masked by name.
 */
function brief(change: ContextChange, known: unknown, redactor: Redactor): ContextChange {
  const show = (value: JsonValue): JsonValue => {
    const text = JSON.stringify(value, (_key, part) =>
      typeof part === "string" ? redactor.redactErrorText(part, known) : part,
    );
    return text.length > VALUE_CHARACTERS_MAX
      ? `${(typeof value === "string" ? JSON.parse(text) : text).slice(0, VALUE_CHARACTERS_MAX)}…`
      : JSON.parse(text);
  };
  const { path, kind, before, after } = change;
  return {
    path,
    kind,
    ...(before === undefined ? {} : { before: show(before) }),
    ...(after === undefined ? {} : { after: show(after) }),
  };
}

function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
}

function kindOf(path: string): DifferenceKind {
  const [root] = path.split(/[.[]/, 1);
  if (root === "states" || root === "calls" || root === "events") return root;
  if (root === "items") return "calls";
  if (root === "timers" || root === "delaysMs" || root === "delayed") return "timers";
  const isChildState = root === "children" && !/\.snapshot\.(context|output|revive)\b/.test(path);
  return isChildState ? "states" : "values";
}

function titleOf(
  kind: DifferenceKind,
  recorded: StepOutline,
  planned: StepOutline,
  changes: readonly ContextChange[],
): string {
  const paths = names(changes.map(({ path }) => path.replace(/\[\d+\]/g, "[]"))) || "masked fields";
  if (kind === "states")
    return statesTitle(recorded, planned) ?? `would have different child actors: ${paths}`;
  if (kind === "values") return `would store different values: ${paths}`;
  if (kind === "calls") {
    const services = ({ calls }: StepOutline) => Object.values(calls).map(({ service }) => service);
    return (
      listTitle("call", services(recorded), services(planned)) ??
      `would make different calls: ${paths}`
    );
  }
  if (kind === "timers") {
    const labels = ({ timers }: StepOutline) => Object.values(timers).flat();
    return (
      listTitle("set the timer", labels(recorded), labels(planned)) ??
      `would set different timers: ${paths}`
    );
  }
  const types = ({ events = [] }: StepOutline) => events.map(({ type }) => type);
  return (
    listTitle("publish", types(recorded), types(planned)) ??
    `would publish different events: ${paths}`
  );
}

/** The title for a difference in active states. Omits parallel regions that are the same in both outlines. */
function statesTitle(
  { states: was }: StepOutline,
  { states: now }: StepOutline,
): string | undefined {
  const [left, entered] = [without(was, now), without(now, was)];
  if (left.length + entered.length === 0) return undefined;
  const [from, to] = left.length > 0 && entered.length > 0 ? [left, entered] : [was, now];
  return `went to ${names(from)} and would now go to ${names(to)}`;
}

function listTitle(
  verb: string,
  was: readonly string[],
  now: readonly string[],
): string | undefined {
  const [removed, added] = [names(without(was, now)), names(without(now, was))];
  if (removed && added) return `would ${verb} ${added} instead of ${removed}`;
  if (added) return `would also ${verb} ${added}`;
  return removed ? `would no longer ${verb} ${removed}` : undefined;
}

function without(all: readonly string[], others: readonly string[]): readonly string[] {
  return all.filter((one) => !others.includes(one));
}

function names(all: readonly string[]): string {
  const distinct = [...new Set(all)];
  const listed = distinct.slice(0, NAMES_MAX).map((name) => `'${name}'`);
  return listed.join(", ") + (distinct.length > NAMES_MAX ? " and others" : "");
}
