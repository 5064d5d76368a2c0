import { defineProject, fromXState, type Project } from "@sagascope/core";
import { createMachine, setup } from "xstate";

/** A JSON chart, and an XState machine whose child waits for `waitMs`. */
export function projectAt(version: string, waitMs: number): Project {
  const isSigned = ({ event }: { readonly event: { readonly type: string } }) => "signed" in event;
  const reminder = createMachine({
    id: "reminder",
    initial: "waiting",
    on: { SIGN: { guard: isSigned } },
    states: { waiting: { after: { [waitMs]: "due" } }, due: { type: "final" } },
  });
  const order = setup({ actors: { reminder } }).createMachine({
    id: "order",
    version,
    initial: "open",
    states: { open: { invoke: { id: "reminder", src: "reminder", onDone: "closed" } }, closed: {} },
  });
  const note = { chart: { id: "note", version, on: { EDIT: {} } }, logic: {} };
  return defineProject({ name: "raised", machines: [note, fromXState(order)] });
}

export default projectAt("2", 1);
