import type { InstanceAction } from "../../operations/instance-action.ts";
import { PROJECT, stepOfLetter } from "./project.ts";
import type { Order } from "./scenario.ts";
import { type Report, readReports, type World } from "./world.ts";

/**
 * The most passes that the operator makes. An order needs one pass for each consecutive unstorable result, failed
 * compensation or unknown outcome, and on a busy machine a repair can time out.
 */
const PASSES_MAX = 20;

/** The reports after each phase of the operator's work. */
export interface Reports {
  /** Reports taken once the workers have no work left, before the operator acts. */
  readonly beforeOperator: readonly Report[];
  /** Reports taken after the operator has worked through the dead letters. */
  readonly afterOperator: readonly Report[];
}

/**
 * Repair every order once the faults have stopped.
 *
 * @param settle - waits until neither the workers nor the providers have work left
 */
export async function repair(world: World, settle: () => Promise<void>): Promise<Reports> {
  await settle();
  const beforeOperator = await readReports(world);
  world.providers.recover();
  for (let pass = 0; pass < PASSES_MAX && (await playOperator(world, world.orders)); pass += 1)
    await settle();
  return { beforeOperator, afterOperator: await readReports(world) };
}

/**
 * Act as the operator: take the action that each service call's dead letter requires.
 *
 * @returns whether there were any such dead letters
 */
export async function playOperator(
  { backend, providers }: World,
  orders: readonly Order[],
): Promise<boolean> {
  const letters = (await backend.openLetters()).filter(
    ({ source, subject }) =>
      source !== "envelope" && orders.some((order) => order.subject === subject),
  );
  const base = {
    project: PROJECT,
    actor: "operator",
    reason: "checked with the provider",
    dryRun: false,
  };
  for (const letter of letters) {
    const { id: letterId, consumer: machineId, subject, reason } = letter;
    const act = (action: InstanceAction) =>
      backend.request({ ...base, kind: "instance", target: { machineId, subject }, action });
    if (reason === "unknown_outcome" || reason === "paused") {
      await backend.request({ ...base, kind: "replay", target: { letterId } });
    } else if (reason === "unstorable_result") {
      const call = stepOfLetter(letter);
      const last = providers.requests.findLast(
        ({ order, step, isCompensation }) =>
          order.subject === subject && step.name === call && !isCompensation,
      );
      await act({ kind: "skip", call, output: { id: last?.key ?? null } });
    } else {
      await act({ kind: "resume", letterId });
    }
  }
  return letters.length > 0;
}
