import type { JsonObject } from "@sagascope/core";
import type { ChangeClass, DocumentChange } from "@sagascope/core/internal";
import { plural } from "../../services/plural.ts";
import { argumentsOf, oneOf, textOf } from "../arguments.ts";
import type { Command, Invocation } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";

const NAMED = ["machine", "system", "service"] as const;
const FAIL_ON = ["breaking", "unclear", "never"] as const;
const VALUE_CHARS_MAX = 60;

/** `sagascope asyncapi diff` */
export const asyncapiDiff: Command = {
  summary: "Compare two AsyncAPI documents; exit with 1 on breaking changes.",
  usage: "BEFORE AFTER | --machine ID | --system PROJECT | --service NAME [--from V] [--to V]",
  options: {
    machine: { type: "string" },
    system: { type: "string" },
    service: { type: "string" },
    from: { type: "string" },
    to: { type: "string" },
    "fail-on": { type: "string" },
  },
  help: {
    machine: "compare registered versions of a machine instead of two files",
    system: "compare registered versions of a project",
    service: "compare imported versions of a service",
    from: "the old version (default: the previous one)",
    to: "the new version (default: the current one)",
    "fail-on": "exit with 1 on: breaking, unclear (includes breaking) or never (default: breaking)",
  },
  run: async (invocation) => {
    const { compareDocuments, countChanges } = await import("@sagascope/core/internal");
    const { options, output } = invocation;
    const failOn = oneOf("--fail-on", textOf(options, "fail-on") ?? "breaking", FAIL_ON);
    const [before, after] = await documentsOf(invocation);
    const changes = compareDocuments(before, after);
    const counts = countChanges(changes);
    output.result({ ...counts, changes }, changesText(changes));
    const bad =
      failOn === "never" ? 0 : counts.breaking + (failOn === "unclear" ? counts.unclear : 0);
    if (bad > 0) throw new CommandFailedError(`${plural(bad, "change")} may break other services`);
  },
};

async function documentsOf(invocation: Invocation): Promise<readonly [JsonObject, JsonObject]> {
  const { options, positionals } = invocation;
  const [named, another] = NAMED.filter((name) => textOf(options, name) !== undefined);
  if (another !== undefined)
    throw new UsageError("specify only one of --machine, --system or --service");
  if (named !== undefined) {
    argumentsOf(positionals, []);
    return ofRegistered(invocation, named);
  }
  const { BEFORE: before, AFTER: after } = argumentsOf(positionals, ["BEFORE", "AFTER"]);
  const { readComparableDocument } = await import("@sagascope/core/internal");
  const { readDocument } = await import("../read-document.ts");
  const read = (file: string) => readDocument(file, invocation, readComparableDocument);
  return [await read(before), await read(after)];
}

async function ofRegistered(
  invocation: Invocation,
  named: (typeof NAMED)[number],
): Promise<readonly [JsonObject, JsonObject]> {
  const { withDatabase } = await import("../open-database.ts");
  const { findKept, PREVIOUS } = await import("../../services/documents/find-kept.ts");
  const { options } = invocation;
  const kind = named === "service" ? "import" : named;
  const name = textOf(options, named) ?? "";
  return withDatabase(invocation, async (sql) => {
    const from = await findKept(sql, kind, name, textOf(options, "from") ?? PREVIOUS);
    const to = await findKept(sql, kind, name, textOf(options, "to"));
    return [from.document, to.document];
  });
}

const MARKS: Readonly<Record<ChangeClass, string>> = {
  breaking: "BREAKING  ",
  unclear: "unclear   ",
  compatible: "compatible",
};

/** One line a change. */
function changesText(changes: readonly DocumentChange[]): string {
  if (changes.length === 0) return "no difference";
  return changes
    .map(({ class: found, about, path, what, before, after }) => {
      const where = [about, path].filter((part) => part !== "").join(" ");
      return `${MARKS[found]}  ${where === "" ? "document" : where} ${what}${valuesText(before, after)}`;
    })
    .join("\n");
}

function valuesText(before: unknown, after: unknown): string {
  if (before === undefined || after === undefined) return "";
  return ` (${short(before)} → ${short(after)})`;
}

function short(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > VALUE_CHARS_MAX ? `${text.slice(0, VALUE_CHARS_MAX - 1)}…` : text;
}
