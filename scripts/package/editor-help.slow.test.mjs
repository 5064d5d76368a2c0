// What an editor shows for `defineSaga` and its options, read from the declarations as they are packed.
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import ts from "typescript";
import { afterAll, beforeAll, expect, it } from "vitest";
import { optionsOf } from "../../packages/core/src/sagas/step-options.ts";
import { fromRoot } from "../steps/paths.mjs";
import { compile } from "./compile.mjs";

const SOURCES = "./dist/packages/core/src/sagas";
const HEAD = `import { defineSaga } from "${SOURCES}/define-saga.cjs";
import { RetryPolicy } from "${SOURCES}/retry-policy.cjs";
import type { StandardSchema } from "${SOURCES}/../schemas/standard-schema.cjs";
declare const input: StandardSchema<{ cents: number }, { cents: number }>;
declare const value: never;
const saga = defineSaga("order", { input });
`;
/** Marks the position in a line at which the editor is asked. */
const CURSOR = "/*here*/";
const CALL = { invoke: "async ({ subject }) => subject" };
const ITEMS = { ...CALL, items: "() => [1]" };
const ON_FAILURE = { compensateOnFailure: "true", compensate: "async ({ result }) => result" };
const EITHER = { compensateOnFailure: "Boolean(1)", compensate: "async () => {}" };
const REQUEST = { service: '"bank"', command: '"pay"', success: '"paid"', timeoutMs: "1" };
/** Options that exclude each other. */
const EXCLUSIVE = { durationMs: "1", until: "() => 1", count: "1", share: "1" };
/** Any other option is given a value that fits every type. */
const VALUES = { ...EXCLUSIVE, compensateOnFailure: "false" };

/** @typedef {{ name: string, around: (options: string) => string, given?: object, known?: readonly string[], isVariant?: boolean }} Place */

/** @returns {Place} */
const stepOf = (kind, given, name = kind) => ({
  name,
  isVariant: name !== kind,
  around: (options) => `saga.${kind}("a", ${options})`,
  given,
  known: optionsOf(kind),
});
/** @returns {Place} */
const branchOf = (name, given) => ({
  name,
  isVariant: true,
  around: (options) => `saga.parallel("all", { a: ${options} })`,
  given,
});

/** Where a user writes options, and the options that must be `given` there. A variant has no nested options of its own. @type {Place[]} */
const PLACES = [
  { name: "saga", around: (options) => `defineSaga("order", ${options})` },
  {
    name: "saga with a schema",
    around: (all) => `defineSaga("order", ${all})`,
    given: { input: "input" },
  },
  { name: "branch", around: (options) => `saga.branch("other", ${options})` },
  { name: "RetryPolicy", around: (options) => `new RetryPolicy(${options})` },
  stepOf("step", CALL),
  stepOf("step", { ...CALL, ...ON_FAILURE }, "step with compensateOnFailure"),
  stepOf("step", { ...CALL, ...EITHER }, "step with a run-time flag"),
  branchOf("parallel", CALL),
  branchOf("parallel with a run-time flag", { ...CALL, ...EITHER }),
  branchOf("parallel with compensateOnFailure", { ...CALL, ...ON_FAILURE }),
  stepOf("forEach", ITEMS),
  stepOf("forEach", { ...ITEMS, ...ON_FAILURE }, "forEach with compensateOnFailure"),
  stepOf("forEach", { ...ITEMS, ...EITHER }, "forEach with a run-time flag"),
  // The type of `tolerate` is inferred from its value, so `takesOptions` cannot see its fields.
  {
    name: "forEach.tolerate",
    around: (options) => `saga.forEach("a", { items: value, invoke: value, tolerate: ${options} })`,
  },
  stepOf("waitFor", { event: '"paid"' }),
  stepOf("request", REQUEST),
  stepOf("sleep", { durationMs: "1" }),
];

const folder = mkdtempSync(path.join(os.tmpdir(), "sagascope-editor-"));
const file = path.join(folder, "saga.mts");
let text = "";
const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => true,
  getScriptFileNames: () => [file],
  getScriptVersion: (name) => (name === file ? text : ""),
  getScriptSnapshot: (name) =>
    ts.ScriptSnapshot.fromString(name === file ? text : (ts.sys.readFile(name) ?? "")),
  getCompilationSettings: () => ({
    strict: true,
    module: ts.ModuleKind.NodeNext,
    lib: ["lib.es2023.d.ts"],
    types: [],
  }),
  getDefaultLibFileName: ts.getDefaultLibFilePath,
});

/** Replace the open file with these lines, and return the position of each line's cursor. */
function open(lines) {
  text = HEAD;
  return lines.map((line) => {
    const position = text.length + line.indexOf(CURSOR) + CURSOR.length;
    text += `${line};\n`;
    return position;
  });
}

const commentOf = (shown) => ts.displayPartsToString(shown?.documentation).replaceAll(/\s+/g, " ");
const typeErrors = () =>
  service
    .getSemanticDiagnostics(file)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"));

/** Whether an option's value is an object of further options, and not a function, a list, an instance or a schema. */
function takesOptions(symbol) {
  const checker = service.getProgram().getTypeChecker();
  const type = checker.getTypeOfSymbol(symbol).getNonNullableType();
  const forms = (type.isUnion() ? type.types : [type]).filter(
    (one) => one !== checker.getFalseType(),
  );
  return (
    forms.length > 0 &&
    forms.every(
      (one) =>
        one.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) &&
        one.getCallSignatures().length === 0 &&
        !one.isClass() &&
        !checker.isArrayType(one) &&
        !one.getProperty("~standard"),
    )
  );
}

/** The options that the editor completes in these places, and in the objects that those options take. @param {Place[]} places */
function completeOptions(places) {
  if (places.length === 0) return [];
  const positions = open(places.map(({ around }) => around(`{ ${CURSOR} }`)));
  const options = places.flatMap((place, at) => {
    const { entries } = service.getCompletionsAtPosition(file, positions[at], {
      includeSymbol: true,
    });
    const required = entries.filter(({ kindModifiers }) => !kindModifiers.includes("optional"));
    const given = place.given ?? Object.fromEntries(required.map(({ name }) => [name, "value"]));
    return entries.map(({ name, symbol }) => {
      const details = service.getCompletionEntryDetails(file, positions[at], name);
      const others = Object.entries(given)
        .filter(([other]) => other !== name && !(other in EXCLUSIVE && name in EXCLUSIVE))
        .map(([other, code]) => `${other}: ${code}, `);
      return {
        name: `${place.name}.${name}`,
        around: (code, mark = "") => place.around(`{ ${others.join("")}${mark}${name}: ${code} }`),
        code: given[name] ?? VALUES[name] ?? "value",
        isRequired: required.some((one) => one.name === name),
        isNested: !place.isVariant && takesOptions(symbol),
        completion: commentOf(details),
      };
    });
  });
  return [...options, ...completeOptions(options.filter(({ isNested }) => isNested))];
}

let options = [];
let errors = [];

beforeAll(() => {
  symlinkSync(fromRoot("node_modules"), path.join(folder, "node_modules"), "junction");
  compile(path.join(folder, "dist"), [`${SOURCES}/define-saga.cjs`], [], []);
  const completed = completeOptions(PLACES);
  const positions = open(completed.map(({ around, code }) => around(code, CURSOR)));
  errors = typeErrors();
  options = completed.map((option, at) => ({
    ...option,
    hover: commentOf(service.getQuickInfoAtPosition(file, positions[at])),
  }));
});

afterAll(() => {
  service.dispose();
  rmSync(folder, { recursive: true });
});

it("completes every option that a step takes, and the options inside them", () => {
  const expected = [
    ...PLACES.flatMap(({ name, known = [] }) => known.map((option) => `${name}.${option}`)),
    ...[
      "saga.defaults.retry",
      "saga with a schema.version",
      "branch.version",
      "RetryPolicy.baseMs",
    ],
    ...["parallel.retry", "parallel with compensateOnFailure.when", "forEach.tolerate.share"],
    ...["step.between.notify", "step.limit.perKey.rate.perMs", "request.compensate.success"],
  ];
  expect(expected.filter((name) => !options.some((one) => one.name === name))).toEqual([]);
  expect(errors).toEqual([]);
});

it.each(["completion", "hover"])(
  "the %s of every option has a sentence, and gives its default or says that it is required",
  (kind) => {
    const isExplained = ({ [kind]: comment, isRequired }) => {
      const rule = isRequired ? /\. Required\.$/ : /[.;] ([Dd]efault:? \S|Required (if|without) )/;
      return comment.slice(0, Math.max(0, comment.search(rule))).split(" ").length >= 4;
    };
    expect(
      options.filter((one) => !isExplained(one)).map((one) => `${one.name}: ${one[kind]}`),
    ).toEqual([]);
  },
);

it("shows the comment of a shared option when type arguments are explicit", () => {
  const calls = [
    `saga.step<"a", string>("a", { ${CURSOR}invoke: value })`,
    `saga.parallel<{ a: string }>("all", { a: { ${CURSOR}invoke: value } })`,
    `saga.forEach<"a", 1>("a", { items: value, ${CURSOR}invoke: value })`,
  ];
  for (const position of open(calls))
    expect(commentOf(service.getQuickInfoAtPosition(file, position))).toContain("Required.");
});

it("shows the same text and defaults for every form of defineSaga", () => {
  const forms = [
    '("order")',
    '("order", { input })',
    '<{ cents: number }>("order", { version: "1" })',
  ];
  const shown = open(forms.map((form) => `${CURSOR}defineSaga${form}`)).map((position) =>
    commentOf(service.getQuickInfoAtPosition(file, position)),
  );
  expect(shown[0]).toMatch(/ten minutes.*30 seconds.*NonRetryableError.*pauses/);
  expect(new Set(shown).size).toBe(1);
});
