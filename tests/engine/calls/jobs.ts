import { assign } from "xstate";
import type { LogicArgs, Service } from "../../../packages/core/src/charts/logic.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";

/** A project whose only machine calls the service once for each GO event, sequentially. */
export function jobProject(work: Service): Project {
  const chart = {
    id: "job",
    initial: "idle",
    context: { asked: 0, done: 0 },
    states: {
      idle: {
        always: { guard: "isOpen", target: "busy" },
        on: { GO: { actions: ["ask"] } },
      },
      busy: {
        invoke: { id: "work", src: "work", onDone: { target: "idle", actions: ["finish"] } },
        on: { GO: { actions: ["ask"] } },
      },
    },
  };
  return defineProject({
    name: "jobs",
    topics: ["in", "events"],
    machines: [
      {
        chart,
        logic: {
          services: { work },
          guards: { isOpen: ({ context }) => context.asked > context.done },
          actions: {
            ask: assign({ asked: ({ context }: LogicArgs) => context.asked + 1 }),
            finish: assign({ done: ({ context }: LogicArgs) => context.done + 1 }),
          },
        },
      },
    ],
    routes: [{ topic: "in", type: "go", machine: "job", event: "GO" }],
  });
}

/** A GO envelope for a subject. */
export function go(subject: string): Envelope {
  return createEnvelope({ type: "go", source: "/acceptance", subject });
}
