import type { AnyStateMachine } from "xstate";

/** The id under which a machine object is stored: its own id, with invalid characters replaced by `-`. */
export function durableIdOf({ id }: Pick<AnyStateMachine, "id">): string {
  return id.replace(/[^A-Za-z0-9_.-]+/g, "-").replace(/^[_.-]+|(?<!-)-$/g, "") || "machine";
}
