import { assign } from "xstate";
import type { LogicArgs } from "../../../packages/core/src/charts/logic.ts";
import type { Project } from "../../../packages/core/src/projects/define-project.ts";
import { counter, counterProject } from "./counter.ts";

export type CounterEvent = "ADD" | "POISON" | "CLOSE";

/** A published envelope, identified by `n`. */
export interface PublishedEvent {
  readonly event: CounterEvent;
  readonly subject: string;
  readonly n: number;
}

/** An instance's expected context and number of dead letters, computed without any engine code. */
export interface ExpectedCounter {
  readonly seen: readonly number[];
  readonly letters: number;
}

/** The reference model: the expected result of handling each published envelope once, in order. */
export function expectedCounters(
  published: readonly PublishedEvent[],
): ReadonlyMap<string, ExpectedCounter> {
  const bySubject = new Map<string, { seen: number[]; isClosed: boolean; letters: number }>();
  for (const { event, subject, n } of published) {
    const expected = bySubject.get(subject) ?? { seen: [], isClosed: false, letters: 0 };
    bySubject.set(subject, expected);
    if (expected.isClosed || event === "POISON") expected.letters += 1;
    else if (event === "ADD") expected.seen.push(n);
    else expected.isClosed = true;
  }
  return bySubject;
}

/** A counter whose ADD for the number `n` fails on its first `failuresLeft.get(n)` attempts. */
export function flakyCounterProject(
  attemptsMax: number,
  failuresLeft: Map<number, number>,
): Project {
  const { actions } = counter.logic;
  return counterProject({
    attemptsMax,
    logic: {
      actions: {
        ...actions,
        append: assign(({ context, event }: LogicArgs) => {
          const left = failuresLeft.get(event.payload.n) ?? 0;
          failuresLeft.set(event.payload.n, left - 1);
          if (left > 0) throw new Error("not yet");
          return { seen: [...context.seen, event.payload.n] };
        }),
      },
    },
  });
}
