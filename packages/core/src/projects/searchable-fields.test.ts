import { describe, expect, it } from "vitest";
import { redactorOf } from "../kernel/redaction/redaction-settings.ts";
import { defineProject } from "./define-project.ts";
import type { MachineDefinition } from "./project.ts";
import { revisionHashOf } from "./revision-hash.ts";
import { fieldEntriesOf, fieldKeyOf } from "./searchable-fields.ts";

const projectWith = (machine: Partial<MachineDefinition>) =>
  defineProject({
    name: "shop",
    topics: ["events"],
    routes: [],
    machines: [{ chart: { id: "order", initial: "a", states: { a: {} } }, logic: {}, ...machine }],
  });

const keysOf = (field: string, context: object) =>
  fieldEntriesOf(field, context, redactorOf().redact(context).value).map(({ key }) => key);

describe("searchable fields", () => {
  it.each([
    [{ searchable: ["password"] }, "'password' is masked"],
    [{ searchable: ["secret.id"] }, "'secret.id' is masked"],
    [{ searchable: ["customer"], redactKeys: ["customer"] }, "'customer' is masked"],
    [{ searchable: ["a..b"] }, "must be a dotted path"],
    [{ searchable: ["/customer"] }, "must be a dotted path"],
    [{ searchable: ["a", "a"] }, "'a' appears twice"],
    [{ searchable: "customer" as never }, "must be a list"],
  ])("reject the invalid declaration %j", (machine, problem) => {
    expect(() => projectWith(machine)).toThrow(problem);
  });

  it("change the project's revision hash, unless the list of fields is empty", () => {
    const plain = revisionHashOf(projectWith({}));
    expect(revisionHashOf(projectWith({ searchable: [] }))).toBe(plain);
    expect(revisionHashOf(projectWith({ searchable: ["customer"] }))).not.toBe(plain);
  });

  it("are compared ignoring case, accents and punctuation", () => {
    expect(fieldKeyOf("“Zoë STRASSE-Müller”")).toBe(fieldKeyOf("zoe straße muller"));
    expect(fieldKeyOf("INV-2026/001")).toBe("inv2026001");
  });

  it("index numbers, array elements, and a multi-word value both whole and by its last words", () => {
    expect(keysOf("customer", { customer: "Mara Lindqvist" })).toEqual([
      "maralindqvist",
      "lindqvist",
    ]);
    expect(keysOf("lines.sku", { lines: [{ sku: "tea" }, { sku: 7 }, { sku: null }, {}] })).toEqual(
      ["tea", "7"],
    );
    expect(keysOf("customer", { customer: { name: "Mara" } })).toEqual([]);
  });

  it("do not index a value that is even partly masked", () => {
    expect(keysOf("note", { note: ["paid with 4242 4242 4242 4242", "gift"] })).toEqual(["gift"]);
  });
});
