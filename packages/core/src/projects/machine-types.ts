import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { MachineDefinition } from "./project.ts";

/** The TypeScript types of a machine that the client API uses. */
export interface MachineTypes {
  readonly input: unknown;
  /** An event that the machine accepts, with its payload fields next to `type`. */
  readonly event: { readonly type: string };
  readonly context: unknown;
  readonly value: unknown;
  readonly output: unknown;
}

/** The fallback types for a machine that is referred to by id or is untyped. */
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

/** An XState 5 machine, typed structurally because the application may use a different XState version. */
export interface XStateMachine {
  readonly id: string;
  readonly config: unknown;
  readonly implementations: unknown;
  getInitialSnapshot(scope: never, input?: never): unknown;
  transition(snapshot: never, event: never, scope: never): unknown;
}

type SnapshotOf<Machine extends XStateMachine> = ReturnType<Machine["getInitialSnapshot"]>;
type FieldOf<Snapshot, Key extends string> =
  Snapshot extends Record<Key, infer Field> ? Field : never;

/**
 * The types of an XState machine. If the machine declares no input, XState's input type accepts anything, including
 * null; the input is then optional.
 */
export interface XStateTypes<Machine extends XStateMachine> extends MachineTypes {
  readonly input: Machine["getInitialSnapshot"] extends (
    scope: never,
    input?: infer Input,
  ) => unknown
    ? null extends Input
      ? Input | undefined
      : Input
    : never;
  readonly event: Parameters<Machine["transition"]>[1] & { readonly type: string };
  readonly context: FieldOf<SnapshotOf<Machine>, "context">;
  readonly value: FieldOf<SnapshotOf<Machine>, "value">;
  readonly output: FieldOf<Extract<SnapshotOf<Machine>, { status: "done" }>, "output">;
}

/** How a client names a machine: the XState machine, its definition, or its id. */
export type MachineRef = string | XStateMachine | MachineDefinition;

/** The types behind a {@link MachineRef}. */
export type TypesOf<Ref> = Ref extends XStateMachine
  ? XStateTypes<Ref>
  : "~types" extends keyof Ref
    ? NonNullable<Ref["~types"]> & MachineTypes
    : UntypedMachine;
