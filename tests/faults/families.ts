import { setImmediate } from "node:timers/promises";
import type { Desk } from "../engine/simulation/families/desk.ts";
import { operateAtRest, type Turn } from "../engine/simulation/families/operate.ts";
import { createDice } from "../engine/simulation/scenario.ts";
import { readReports, type World } from "../engine/simulation/world.ts";
import type { Deployment } from "./deployment.ts";
import { awaitProgress } from "./progress.ts";

const TURNS: readonly Turn[] = ["any", "two", "two"];
const OPEN_COMMANDS =
  "SELECT kind, dry_run FROM sagascope.operator_command WHERE finished_at IS NULL";

/** Let operators act on the families while commands wait in queues, settle them by the advice, and return the violations. */
export async function checkFamilies(
  seed: number,
  world: World,
  deployment: Deployment,
  drain: () => Promise<void>,
  sendReplies: () => Promise<unknown>,
): Promise<readonly string[]> {
  const roots = world.orders.filter(({ parent }) => parent === undefined);
  const desk: Desk = {
    world,
    taken: [],
    runCommands: () =>
      awaitProgress(deployment, async () => {
        const { rows } = await deployment.pool.query(OPEN_COMMANDS);
        // A repair that runs a child again stays open until the child has ended, so the child's requests need their replies.
        if (rows.some(({ dry_run }) => !dry_run)) await sendReplies();
        return rows.map(({ kind }) => `a ${kind} command`);
      }),
    // A worker takes the command within milliseconds, so this is the moment of the repair.
    beforeCommit: (_, meanwhile) =>
      meanwhile()
        .then(() => setImmediate())
        .then(async () => void (await sendReplies())),
    rest: () => drain().then(() => readReports(world, roots)),
  };
  return (await operateAtRest(desk, createDice(seed, "operator"), TURNS)).violations;
}
