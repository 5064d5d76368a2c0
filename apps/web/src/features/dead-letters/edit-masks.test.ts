import fc from "fast-check";
import { expect, it } from "vitest";
import { createLetterCapture } from "../../../../../packages/core/src/dead-letters/redacting-capture.ts";
import { ReplayRefusedError } from "../../../../../packages/core/src/operations/errors.ts";
import { editedMessage } from "../../../../../packages/core/src/operations/letters/edited-message.ts";
import { sized } from "../../../../../packages/core/src/testing/fixtures/soak.ts";
import { labelData, readEdit } from "./edit-masks.ts";

const capture = createLetterCapture({ machines: [] }, undefined);
const masked = (data: unknown) => capture.redact(data as never, undefined).value;
const ann = { name: "Ann", iban: "GB82WEST12345698765432" };
const bob = { name: "Bob", iban: "DE89370400440532013000" };

/** Types a change into the editor, and gives its patch to the worker's code. */
function edit<Data>(original: Data, change: (shown: Data) => unknown) {
  const labelled = labelData(masked(original), "/body", "letter-1");
  const read = readEdit(labelled, JSON.stringify(change(structuredClone(labelled.data) as Data)));
  if (read.kind === "problem") return { refusal: read.problem };
  const { patch } = read;
  if (patch.length === 0) return { patch, sent: original };
  const body = Buffer.from(JSON.stringify(original));
  try {
    const stored = { body, headers: {}, rawHeaders: [], properties: {} };
    const { message, changes } = editedMessage(stored, patch, capture);
    return { patch, changes, sent: JSON.parse(Buffer.from(message.body).toString()) as unknown };
  } catch (error) {
    if (error instanceof ReplayRefusedError) return { refusal: error.message };
    throw error;
  }
}

it("removes the first of 300 payees with one plain operation, which an older worker applies too", () => {
  const payees = [ann, ...Array.from({ length: 299 }, () => bob)];
  const { patch, sent } = edit(payees, (shown) => shown.slice(1));
  expect(patch).toEqual([{ op: "remove", path: "/body/0" }]);
  expect(sent).toEqual(payees.slice(1));
});

it.each<[string, (data: { from: typeof ann; to: typeof ann }) => unknown]>([
  ["swapped with its object", ({ from, to }) => ({ from: to, to: from })],
  ["swapped alone", ({ from, to }) => ({ from: { iban: to.iban }, to: { iban: from.iban } })],
  ["wrapped", (data) => ({ transfers: [data] })],
  ["copied", ({ to }) => [to, to]],
  ["renamed", ({ to }) => ({ payeeIban: to.iban })],
])("a masked value that is %s keeps its value", (_, change) => {
  const original = { from: ann, to: bob };
  expect(edit(original, change).sent).toEqual(change(original));
});

it("refuses a mask without a label, from another dead letter, or in changed text", () => {
  const original = { ...ann, note: `pay to ${ann.iban} today` };
  const other = labelData(masked(original), "/body", "letter-2").data;
  for (const { refusal } of [
    edit(original, (shown) => ({ ...shown, iban: "***" })),
    edit(original, () => other),
    edit(original, (shown) => ({ ...shown, note: shown.note.replace("today", "now") })),
  ])
    expect(refusal).toContain("is not one of this dead letter's masked values");
  expect(edit(original, (shown) => ({ ...shown, note: "pay to *** now" })).refusal).toContain(
    "'/body/note' holds a mask",
  );
});

it("distinguishes items that differ only in a masked field name, and refuses to move them", () => {
  const original = [{ [ann.iban]: 5 }, { [bob.iban]: 5 }];
  expect(edit(original, (shown) => shown.slice(1)).sent).toEqual([{ [bob.iban]: 5 }]);
  expect(edit(original, (shown) => shown.reverse()).refusal).toMatch(/field name in .* is masked/);
});

type Holder = Record<string, unknown>;
const NAMES = ["iban", "password", "name", "value", "note", "a/b"];
const KINDS = ["remove", "swap", "move", "copy", "wrap", "reverse", "type"] as const;
const SHAPES = [
  (n: number) => ({ name: `payee ${n % 2}`, iban: `SECRET-${n}` }),
  (n: number) => ({ password: { old: [`SECRET-${n}`] }, "a/b": n }),
  (n: number) => ({ name: "password", value: `SECRET-${n}` }),
  (n: number) => ({ password: `SECRET-${n}`, error: `SECRET-${n} is wrong` }),
  (n: number) => `https://user:SECRET-${n}@bank.test`,
  () => "*** urgent ***",
  () => 0,
];
const lists = fc.array(fc.array(fc.constantFrom(...SHAPES), { minLength: 1, maxLength: 5 }), {
  minLength: 1,
  maxLength: 2,
});
const gestures = fc.array(
  fc.tuple(fc.constantFrom(...KINDS), fc.nat(), fc.nat(), fc.constantFrom(...NAMES)),
  { minLength: 1, maxLength: 4 },
);

/** Each place that the operator sees, as its holder in the editor, its holder in the original, and its key. */
function placesOf(shown: unknown, real: unknown): (readonly [Holder, Holder, string])[] {
  if (typeof shown !== "object" || shown === null) return [];
  return Object.entries(shown).flatMap(([key, part]) => [
    [shown as Holder, real as Holder, key] as const,
    ...placesOf(part, (real as Holder)[key]),
  ]);
}

function perform(
  kind: (typeof KINDS)[number],
  [holder, key]: readonly [Holder, string],
  [other, otherKey]: readonly [Holder, string],
  name: string,
): void {
  const [value, otherValue] = JSON.parse(JSON.stringify([holder[key], other[otherKey]]));
  if (kind === "remove" || kind === "move") {
    if (Array.isArray(holder)) holder.splice(Number(key), 1);
    else delete holder[key];
  }
  if (kind === "move" || kind === "copy") {
    if (Array.isArray(other)) other.splice(Number(otherKey), 0, value);
    else other[name] = value;
  }
  if (kind === "swap") [holder[key], other[otherKey]] = [otherValue, value];
  if (kind === "wrap") holder[key] = { [name]: [value] };
  if (kind === "type") holder[key] = name;
  if (kind === "reverse" && Array.isArray(holder)) holder.reverse();
}

it("a random edit of the masked data is refused, or equals that edit of the original, and reveals nothing", () => {
  const numRuns = sized(400, 20_000);
  const counts = { refused: 0, moved: 0 };
  const property = fc.property(lists, gestures, (shapes, steps) => {
    const original = shapes.map((list, at) => list.map((shape, n) => shape(at * 10 + n)));
    const expected = structuredClone(original);
    const { sent, ...displayed } = edit(original, (shown) => {
      for (const [kind, first, second, name] of steps) {
        const places = placesOf(shown, expected);
        const [one, other] = [places[first % places.length], places[second % places.length]];
        if (!one || !other) break;
        for (const side of [0, 1] as const)
          perform(kind, [one[side], one[2]], [other[side], other[2]], name);
      }
      return shown;
    });
    expect(JSON.stringify([displayed, masked(sent)])).not.toContain("SECRET");
    if (displayed.refusal === undefined) expect(sent).toEqual(expected);
    else counts.refused += 1;
    if (displayed.patch?.some(({ masks }) => masks)) counts.moved += 1;
  });
  fc.assert(property, { numRuns });
  expect(counts.refused).toBeLessThan(numRuns / 3);
  expect(counts.moved).toBeGreaterThan(numRuns / 5);
});
