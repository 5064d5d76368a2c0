import { expect, it } from "vitest";
import { createMachine } from "xstate";
import { defineProject } from "./define-project.ts";
import { fromXState } from "./from-xstate.ts";
import type { ProjectDefinition } from "./project.ts";
import { projectWarningsOf } from "./project-warnings.ts";

const machine = { chart: { id: "m", initial: "a", states: { a: {} } }, logic: {} };
const topic = "events";
const feed = (type: string) => ({
  feeds: [{ name: "partner", topic, types: ["paid", type], sink: async () => undefined }],
});
const relay = (type: string) => ({
  relays: [{ name: "crm", topic, types: [type], publish: async () => undefined }],
});
const warningsOf = (fields: Partial<ProjectDefinition>): readonly string[] =>
  projectWarningsOf(
    defineProject({ name: "shop", topics: [topic], machines: [machine], routes: [], ...fields }),
  );

it.each<[string, Partial<ProjectDefinition>]>([
  ["feed 'partner' has the type 'order.*'", feed("order.*")],
  ["feed 'partner' has the type '*'", feed("*")],
  ["feed 'partner' has the type 'order.#'", feed("order.#")],
  ["relay 'crm' has the type 'order.>'", relay("order.>")],
  [
    "the route to 'm' has the type 'order.*'",
    { routes: [{ topic, type: "order.*", machine: "m" }] },
  ],
  [
    "observer 'shipping' has the type 'parcel*'",
    { observers: [{ name: "shipping", topic, types: ["parcel*"] }] },
  ],
  ["'schemas' has the type 'order.*'", { schemas: { "order.*": { type: "object" } } }],
  [
    "the option 'emits' of 'x' has the type 'order.*'",
    { machines: [fromXState(createMachine({ id: "x" }), { emits: ["order.*"] })] },
  ],
])(
  "a project loads with a wildcard where a type must be exact, and warns: %s",
  (warning, fields) => {
    expect(warningsOf(fields)).toEqual([expect.stringContaining(warning)]);
  },
);

it("does not warn of a relay's '*', which matches every type, or of a type that only contains '#'", () => {
  expect(warningsOf({ ...relay("*"), ...feed("https://shop.example/types#placed") })).toEqual([]);
});
