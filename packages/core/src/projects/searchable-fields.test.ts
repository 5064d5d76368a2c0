import { describe, expect, it } from "vitest";
import { redactorOf } from "../kernel/redaction/redaction-settings.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { defineProject } from "./define-project.ts";
import type { MachineDefinition } from "./project.ts";
import { projectWarningsOf } from "./project-warnings.ts";
import { revisionHashOf } from "./revision-hash.ts";
import { fieldAddressesOf, fieldEntriesOf, fieldKeyOf } from "./searchable-fields.ts";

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
    [{ searchable: ["phone"] }, "'phone' is masked"],
    [{ searchable: ["emailToken"] }, "'emailToken' is masked"],
    [{ searchable: ["email.password"] }, "'email.password' is masked"],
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

  it("have keys that ignore case, accents and punctuation", () => {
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

  it("fall back to a saga's input, unless that is masked", () => {
    const context = { input: { customer: "Ines", note: "4242 4242 4242 4242" }, compensated: [] };
    expect(keysOf("customer", context)).toEqual(["ines"]);
    expect(keysOf("input.customer", context)).toEqual(["ines"]);
    expect(keysOf("customer", { ...context, customer: "Mara" })).toEqual(["mara"]);
    expect(keysOf("note", context)).toEqual([]);
    expect(keysOf("customer", { input: context.input })).toEqual([]);
    expect(fieldEntriesOf("customer", context, { ...context, input: "***" })).toEqual([]);
  });

  it("warn if a saga masks the input that they would be read from", () => {
    const saga = defineSaga("order").step("charge", { invoke: async () => {} });
    const warningsOf = (redactKeys: string[]) =>
      projectWarningsOf(
        projectWith({
          ...saga.machine(),
          searchable: ["customer", "email", "results.charge.id"],
          redactKeys,
        }),
      );
    expect(warningsOf([])).toEqual([]);
    expect(warningsOf(["input"])).toEqual([expect.stringContaining("'customer' finds nothing")]);
  });

  it("accept a masked e-mail address, which gets no readable entry", () => {
    const searchable = ["email", "customer.email", "contact_emails", "billingEmailAddress"];
    expect(projectWith({ searchable }).machines[0]?.searchable).toEqual(searchable);
    const context = { email: [" Ann.A@X.org ", "ann.a@x.org", "none", "ann:secret@host"] };
    expect(keysOf("email", context)).toEqual([]);
    expect(fieldAddressesOf("email", context)).toEqual(["ann.a@x.org"]);
  });

  it("do not index a value that is even partly masked", () => {
    expect(keysOf("note", { note: ["paid with 4242 4242 4242 4242", "gift"] })).toEqual(["gift"]);
  });
});
