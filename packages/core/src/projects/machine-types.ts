import type { AnyStateMachine, EventFromLogic, InputFrom, OutputFrom, SnapshotFrom } from "xstate";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { MachineDefinition } from "./project.ts";

/** The types that a client needs of a machine. */
export interface MachineTypes {
  readonly input: unknown;
  /** With its fields beside `type`. */
  readonly event: { readonly type: string };
  readonly context: unknown;
  readonly value: unknown;
  readonly output: unknown;
}

/** The types of a machine that is named by its id, or has none of its own. */
export interface UntypedMachine extends MachineTypes {
  readonly event: { readonly type: string; readonly [field: string]: unknown };
  readonly context: JsonObject;
  readonly value: JsonValue;
}

/** A machine definition that carries its types. */
export interface TypedMachine<Types extends MachineTypes> extends MachineDefinition {
  /** Exists only for the type checker. */
  readonly "~types"?: Types;
}

/** The types of an XState machine. */
export interface XStateTypes<Machine extends AnyStateMachine> extends MachineTypes {
  readonly input: InputFrom<Machine>;
  readonly event: EventFromLogic<Machine>;
  readonly context: SnapshotFrom<Machine> extends { context: infer Context } ? Context : never;
  readonly value: SnapshotFrom<Machine> extends { value: infer Value } ? Value : never;
  readonly output: OutputFrom<Machine>;
}

/** How a client names a machine: the XState machine, its definition, or its id. */
export type MachineRef = string | AnyStateMachine | MachineDefinition;

/** The types behind a {@link MachineRef}. */
export type TypesOf<Ref> = Ref extends AnyStateMachine
  ? XStateTypes<Ref>
  : "~types" extends keyof Ref
    ? NonNullable<Ref["~types"]> & MachineTypes
    : UntypedMachine;
