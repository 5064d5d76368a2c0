import { defineProject, fromXState, type Project } from "@sagascope/core";
import { type AnyStateMachine, assign, createMachine, fromPromise, setup } from "xstate";

type Fields = Readonly<Record<string, unknown>>;

/** Machines whose code is edited in ways that their source text does not show. */
export function projectWith(isEdited: boolean): Project {
  const defaults = isEdited ? { fee: 5 } : {};
  const parse = (input: Fields): Fields => ({ ...defaults, ...input });
  const computed = (id: string, context: (input: Fields) => Fields, more: object = {}) =>
    createMachine({ id, context: ({ input }) => context(input as Fields), ...more });
  const parent = (id: string, config: object) =>
    setup({ actors: { kid: computed("kid", parse) } }).createMachine({ id, ...config });
  const post = (url: URL) => fromPromise(async () => url.pathname);
  const paths = isEdited ? ["refund", "charge"] : ["charge", "refund"];
  const invoke = paths.map((path) => ({ src: post(new URL(path, "https://bank.example")) }));
  const charge = fromPromise(async () => undefined);
  const payer = setup({ actors: { charge } }).createMachine({
    invoke: { src: "charge", input: { cents: isEdited ? 2 : 1 } },
  });
  const machines: readonly AnyStateMachine[] = [
    computed("parsed", parse),
    computed("expired", (input) => ({ ...input })),
    computed("strict", (input) => (isEdited ? JSON.parse("no fee") : input)),
    computed("unchanged", (input) => ({ order: input, seen: { [Math.random()]: true } }), {
      on: { CLEAR: { actions: assign({ order: {} }) } },
    }),
    parent("early", { invoke: { src: "kid", input: {} } }),
    parent("late", {
      initial: "a",
      states: { a: { on: { CLEAR: "b" } }, b: { invoke: { src: "kid" } } },
    }),
    createMachine({
      id: "swapped",
      initial: "a",
      states: { a: { on: { GO: "b" } }, b: { invoke } },
    }),
    setup({ actors: { payer } }).createMachine({
      id: "spawning",
      context: ({ spawn }) => ({ payer: spawn("payer") }),
    }),
  ];
  const compatible = computed("compatible", parse, { version: isEdited ? "2" : "1" });
  const json = { chart: { id: "json" }, logic: { context: () => ({ ...defaults }) as never } };
  const fail = ({ event }: { readonly event: object }): never => {
    throw new Error(isEdited ? `no ${"kind" in event && event.kind}` : "broken");
  };
  const failing = createMachine({ id: "failing", on: { GO: { actions: assign(fail) } } });
  return defineProject({
    name: "edited",
    machines: [
      ...[...machines, failing].map((machine) => fromXState(machine)),
      { ...fromXState(compatible), compatibleWith: isEdited ? ["1"] : [] },
      json,
    ],
  });
}

export default projectWith(true);
