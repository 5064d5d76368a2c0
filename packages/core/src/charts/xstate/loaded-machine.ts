import type { AnyActorLogic, AnyStateMachine } from "xstate";
import type { KnownClasses } from "../../kernel/stored-class.ts";
import type { Chart } from "../chart.ts";
import type { TimerDeclaration } from "../state-transitions.ts";

/** An XState machine object, prepared to run durably. Its child machines are loaded with it. */
export interface LoadedMachine {
  /** Empty for the root; otherwise the names of the actors that lead to it: `oven`, `oven/tray`. */
  readonly name: string;
  /** The user's machine, unchanged. */
  readonly original: AnyStateMachine;
  /** A copy with a marker on each state and transition. */
  readonly machine: AnyStateMachine;
  readonly chart: Chart;
  /** The actors that it can start, by the key under which XState resolves them. */
  readonly actors: ReadonlyMap<string, ActorSource>;
  /** Its side-effect actions, by their name in `logic.actions`. */
  readonly actions: ReadonlyMap<string, PlainAction>;
  /** Its inline guards and side-effect actions, by their place in the chart. */
  readonly inline: ReadonlyMap<string, readonly InlineFunction[]>;
  /** Its `after` timers, by XState event type. */
  readonly timers: ReadonlyMap<string, TimerDeclaration>;
  /** Event keys under which it handles the failure of a child. */
  readonly errorKeys: readonly string[];
  /** Shared by the whole tree. */
  readonly classes: KnownClasses;
  /** Prints a difference from XState that cannot fail a step, once per text. */
  readonly warn: (problem: string) => void;
}

/** Actor logic that a machine can start. */
export type ActorSource = {
  /** The key under which XState resolves it. */
  readonly key: string;
  /** Its name in service calls, policies and the console. */
  readonly name: string;
  /** It has no name of its own, so it means something only in this version of the chart. */
  readonly isInline: boolean;
  readonly logic: AnyActorLogic;
} & (
  | { readonly kind: "machine"; readonly loaded: LoadedMachine }
  | { readonly kind: "promise" | "callback" | "reducer" }
);

/** A user's function that runs after the commit. */
export interface PlainAction {
  readonly run: (args: object, params: unknown) => unknown;
  /** For an inline function: its hash from `identitiesOf`, and the other functions of its list by theirs. */
  readonly inline?: {
    readonly hash: string;
    readonly list: ReadonlyMap<string, PlainAction["run"]>;
  };
}

/** A function that is written in a machine's config, and what the chart calls it. */
export interface InlineFunction {
  readonly label: string;
  readonly run: unknown;
}

/** Starts the name of everything that is written inline. */
export const INLINE = "inline@";

/** A name of a child machine's actor or action, as the whole tree knows it. */
export function qualified(machineName: string, name: string): string {
  return machineName === "" ? name : `${machineName}/${name}`;
}

/** A machine and all machines below it, each once. */
export function machinesOf(root: LoadedMachine): readonly LoadedMachine[] {
  const found = new Set([root]);
  for (const { actors } of found) {
    for (const source of actors.values()) if (source.kind === "machine") found.add(source.loaded);
  }
  return [...found];
}
