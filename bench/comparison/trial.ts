/**
 * Runs one contender on one task in its own process, so that it inherits no other contender's heap or compiled code.
 */
import type { Arena, OpenContender } from "../contenders/contender.ts";
import { measure } from "./measure.ts";
import type { Measurement, Task } from "./measurement.ts";

/** The process's input, passed as JSON in its first argument. */
export interface TrialOrder {
  /** URL of the contender's file. */
  readonly module: string;
  readonly task: Task;
  readonly warmUp: { readonly task: Task; readonly arena: Arena };
  readonly arena: Arena;
}

/** The process's result. */
export type TrialAnswer =
  | { readonly kind: "measured"; readonly measurement: Measurement }
  | { readonly kind: "failed"; readonly problem: string };

async function run(order: TrialOrder): Promise<TrialAnswer> {
  try {
    const { openContender } = (await import(order.module)) as { openContender: OpenContender };
    // This loads the code. A new engine is then optimized again, so only a long task measures a warm worker.
    await measure(openContender, order.warmUp.arena, order.warmUp.task);
    return { kind: "measured", measurement: await measure(openContender, order.arena, order.task) };
  } catch (error) {
    return { kind: "failed", problem: error instanceof Error ? error.message : String(error) };
  }
}

process.once("disconnect", () => process.exit());
const answer = await run(JSON.parse(process.argv[2] ?? ""));
// Exit explicitly, because a library may still have open handles.
process.send?.(answer, () => process.exit());
