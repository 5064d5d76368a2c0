import { expect, it } from "vitest";
import { createMachine } from "xstate";
import { defineProject } from "./define-project.ts";
import { fromXState } from "./from-xstate.ts";
import type { ProjectDefinition } from "./project.ts";

const machine = { chart: { id: "m", initial: "a", states: { a: {} } }, logic: {} };
const topic = "events";
const feed = (type: string) => ({
  feeds: [{ name: "partner", topic, types: ["paid", type], sink: async () => undefined }],
});
const relay = (type: string) => ({
  relays: [{ name: "crm", topic, types: [type], publish: async () => undefined }],
});
const define = (fields: Partial<ProjectDefinition>) =>
  defineProject({ name: "shop", topics: [topic], machines: [machine], routes: [], ...fields });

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
])("a project is refused for a wildcard where a type must be exact: %s", (mistake, fields) => {
  expect(() => define(fields)).toThrow(mistake);
});

it("accepts a relay's '*', which matches every type, and a type that only contains '#'", () => {
  expect(() =>
    define({ ...relay("*"), ...feed("https://shop.example/types#placed") }),
  ).not.toThrow();
});

it("lists all of a project's mistakes at once", () => {
  const schedules = [{ name: "daily", cron: "0 12 * * ? *", machine: "m" }];
  expect(() => define({ ...feed("order.*"), schedules })).toThrow(
    /has 2 mistakes:\n- feed 'partner' .*\n- schedule 'daily' would run .*minute 12 of every hour.*AWS/,
  );
});
