// Starts and results that go through an application's own worker.
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { Client, InstanceState } from "../../packages/core/src/client/client.ts";
import { idOfMachine } from "../../packages/core/src/client/requests.ts";
import type { Answer, StartRequest } from "./application.ts";
import type { Deployment } from "./deployment.ts";

const PATIENCE_MS = 400;
const POLL_MS = 10;

/** Only a start that was handed over is stored by the same transaction as its first transition. */
const FIND_HANDED_OVER = `
  SELECT FROM sagascope.history h JOIN sagascope.event e ON e.seq = h.cause_seq AND e.xmin = h.xmin LIMIT 1`;

/**
 * A client whose starts go to the application. A confirmed start is never repeated, so its loss would be noticed. One
 * that is not confirmed in time is repeated on the database, and races with the first.
 */
export function throughApplication(deployment: Deployment, client: Client): Client {
  return {
    ...client,
    async start(machine, subject, ...rest) {
      const { application } = deployment;
      if (application?.isRunning()) {
        const [input, { priority } = {}] = rest;
        const request: StartRequest = { machineId: idOfMachine(machine), subject, input, priority };
        application.send(request);
        for (let waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += POLL_MS) {
          await delay(POLL_MS);
          if (answersOf(deployment).some((answer) => answer.subject === subject))
            return { alreadyKnown: false } as never;
        }
      }
      return client.start(machine, subject, ...rest);
    },
  };
}

/** Check that starts were handed over, and that the database holds every result that an application received. */
export async function checkHandOver(
  deployment: Deployment,
  client: Client,
): Promise<readonly string[]> {
  const violations: string[] = [];
  if ((await deployment.pool.query(FIND_HANDED_OVER)).rowCount === 0)
    violations.push("no start was handed over");
  for (const answer of answersOf(deployment)) {
    const state = await client.get(answer.machineId, answer.subject);
    if (state === undefined) violations.push(`the confirmed start of ${answer.subject} was lost`);
    else if (answer.kind === "result" && !isDeepStrictEqual(resultOf(state), answer.output))
      violations.push(`the application received a result of ${answer.subject} that is not stored`);
  }
  return violations;
}

/** A saga that was undone after it completed has no output any more, but keeps the results that were its output. */
function resultOf({ output, context }: InstanceState): unknown {
  const { cancellation, results } = Object(context);
  return cancellation?.wasCompleted ? results : output;
}

function answersOf({ workers }: Deployment): readonly Answer[] {
  return workers.flatMap(({ messages }) => messages as readonly Answer[]);
}
