// A library that exports sagas compiles with `declaration: true` only if the package exports every type that they mention.
import path from "node:path";
import { ROOT } from "../fixtures/test-stack.ts";
import type { Folder } from "./folder.ts";

const KINDS_OF_STEP: readonly ((name: string) => string)[] = [
  (name) =>
    `.step("${name}", { invoke: async ({ context }) => ({ n: context.input.n }), compensate: async ({ result }) => result?.n })`,
  (name) =>
    `.forEach("${name}", { items: ({ context }) => [context.results.s0.n], invoke: async ({ item }) => ({ item }) })`,
  (name) => `.waitFor("${name}", { event: "GO", when: ({ context }) => context.results.s0.n > 1 })`,
  (name) =>
    `.parallel("${name}", { a${name}: { invoke: async ({ context }) => context.results.s0.n }, b${name}: { invoke: async () => 1 } })`,
  (name) =>
    `.request("${name}", { service: "bank", command: "pay", success: "paid", timeoutMs: 1 })`,
  (name) => `.sleep("${name}", { durationMs: 1 })`,
];
const SIXTY_STEPS = Array.from({ length: 10 })
  .flatMap(() => KINDS_OF_STEP)
  .map((step, at) => step(`s${at}`));

const SOURCE = `
  import { defineMachine, defineProject, fromSaga, fromXState, sagaBuilder } from "@sagascope/core";
  import { createMachine, setup } from "xstate";
  export const prefix = sagaBuilder("plain").step("a", { invoke: async () => ({ at: new Date() }) });
  export const plain = prefix.machine();
  export const either = sagaBuilder<null, { type: "YES" } | { type: "NO" }>("either")
    .waitFor("a", { event: ["YES", "NO"] })
    .waitFor("b", { event: "YES", timeoutMs: 5, onTimeout: "continue" })
    .machine();
  export const namedAtRunTime = sagaBuilder("expense")
    .waitFor("approval", { event: JSON.parse('"APPROVE"') })
    .step("book", { invoke: async ({ context }) => String(context.results.approval.by) })
    .machine();
  export const family = sagaBuilder("family")
    .forEach("each", { items: () => [1], tolerate: { count: 1 }, invoke: async () => ({ x: 1 }) })
    .step("child", { invoke: plain, input: () => 1 })
    .machine();
  export const long = sagaBuilder<{ n: number }, { type: "GO" } | { type: "paid" }>("long")
    ${SIXTY_STEPS.join("\n")}
    .step("last", { invoke: async ({ context }) => context.results.s54.n.toFixed() })
    .machine();
  export const actor = fromSaga(plain);
  export const chart = fromXState(createMachine({ id: "chart" }));
  export const host = fromXState(setup({ actors: { actor } }).createMachine({ id: "host", invoke: { src: "actor", input: 1 } }));
  export const typed = defineMachine({
    types: {} as { context: { n: number }; events: { type: "GO" } },
    chart: { id: "typed", context: { n: 1 }, initial: "a", states: { a: {} } },
    logic: {},
  });
  export default defineProject({ name: "library", machines: [plain] });`;

/** Compile a module that exports every kind of saga and machine. Rejects with the compiler's errors. */
export async function checkDeclarations(folder: Folder): Promise<void> {
  folder.write("library/sagas.mts", SOURCE);
  // The other checks of the installed package use TypeScript 7, which is faster.
  const tsc = path.join(ROOT, "node_modules/typescript/bin/tsc");
  await folder.run(
    `node "${tsc}" --ignoreConfig --strict --skipLibCheck --declaration --module node16 --types node library/sagas.mts`,
  );
}
