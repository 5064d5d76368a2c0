import type { JsonObject } from "@sagascope/core";
import type { ChangeClass, DocumentChange } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { argumentsOf } from "../arguments.ts";
import { defineCommand, type Invocation } from "../command.ts";
import { CommandFailedError, UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { choice, text } from "../options.ts";

const NAMED = ["machine", "system", "service"] as const;
const FAIL_ON = ["breaking", "unclear", "never"] as const;

const OPTIONS = {
  machine: text("compare registered versions of a machine instead of two files"),
  system: text("compare registered versions of a project"),
  service: text("compare imported versions of a service"),
  from: text("the old version (default: the previous one)"),
  to: text("the new version (default: the current one)"),
  "fail-on": choice(
    "exit with 1 on: breaking, unclear (includes breaking) or never (default: breaking)",
    FAIL_ON,
  ),
};

export const asyncapiDiff = defineCommand({
  summary: "Compare two AsyncAPI documents; exit with 1 on breaking changes.",
  usage: "BEFORE AFTER | --machine ID | --system PROJECT | --service NAME [--from V] [--to V]",
  arguments: "any",
  options: OPTIONS,
  run: async (invocation) => {
    const { compareDocuments, countChanges } = await import("@sagascope/core/internal");
    const { changedValuesText } = await import("../changed-values-text.ts");
    const { options, output } = invocation;
    const failOn = options["fail-on"] ?? "breaking";
    const [before, after] = await documentsOf(invocation);
    const changes = compareDocuments(before, after);
    const counts = countChanges(changes);
    const valuesText = (change: DocumentChange) => changedValuesText(change, { before, after });
    output.result({ ...counts, changes }, changesText(changes, valuesText));
    const bad =
      failOn === "never" ? 0 : counts.breaking + (failOn === "unclear" ? counts.unclear : 0);
    if (bad > 0) throw new CommandFailedError(`${plural(bad, "change")} may break other services`);
  },
});

async function documentsOf(
  invocation: Invocation<typeof OPTIONS>,
): Promise<readonly [JsonObject, JsonObject]> {
  const { options, positionals } = invocation;
  const [named, another] = NAMED.filter((name) => options[name] !== undefined);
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
  invocation: Invocation<typeof OPTIONS>,
  named: (typeof NAMED)[number],
): Promise<readonly [JsonObject, JsonObject]> {
  const { findStoredDocument, PREVIOUS } = await import(
    "../../services/documents/find-stored-document.ts"
  );
  const { options } = invocation;
  const kind = named === "service" ? "import" : named;
  const name = options[named] ?? "";
  return withDatabase(invocation, async (sql) => {
    const from = await findStoredDocument(sql, kind, name, options.from ?? PREVIOUS);
    const to = await findStoredDocument(sql, kind, name, options.to);
    return [from.document, to.document];
  });
}

const MARKS: Readonly<Record<ChangeClass, string>> = {
  breaking: "BREAKING  ",
  unclear: "unclear   ",
  compatible: "compatible",
};

function changesText(
  changes: readonly DocumentChange[],
  valuesText: (change: DocumentChange) => string,
): string {
  if (changes.length === 0) return "no difference";
  return changes
    .map((change) => {
      const { class: found, about, path, what } = change;
      const where = [about, path].filter((part) => part !== "").join(" ");
      return `${MARKS[found]}  ${where === "" ? "document" : where} ${what}${valuesText(change)}`;
    })
    .join("\n");
}
