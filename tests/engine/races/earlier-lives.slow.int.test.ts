import { afterAll, beforeAll, expect, it } from "vitest";
import { IS_SOAK } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { COMMANDS, type Command, commandNamed, request } from "./moves.ts";
import { type Outcome, readOutcomes } from "./outcome.ts";
import { bringIntoTrouble } from "./play.ts";
import { openStage } from "./stage.ts";
import { TIMEOUT_MS, TROUBLES, type Trouble } from "./troubles.ts";

const SAMPLE: Readonly<Record<string, readonly string[]>> = {
  "refused refund in a child": ["resume at the parent", "skip kept"],
  "unknown call": ["replay", "resolve no-effect", "lookup"],
  "timed-out refund request": ["resume"],
  "skipped refund": ["restart"],
};

/** Leaves what retention leaves, whatever state the sagas are in. The stage has deleted their calls. */
const EXPIRE = `
  UPDATE sagascope.dead_letter SET resolved_at = now(), resolution = 'resolved' WHERE resolved_at IS NULL;
  UPDATE sagascope.operator_command SET status = 'done', finished_at = now() WHERE finished_at IS NULL;
  DELETE FROM sagascope.inbox;
  DELETE FROM sagascope.instance`;

let backend: PostgresBackend;
beforeAll(async () => {
  backend = await openPostgresBackend();
});
afterAll(() => backend.close());

/** Give each command to a family of its own, and let the bank answer late. The subjects are the same each time. */
async function live(trouble: Trouble, commands: readonly Command[]): Promise<readonly Outcome[]> {
  const stage = await openStage(
    backend,
    backend.pool,
    trouble,
    (at) => `${trouble.saga.name}-${at}`,
  );
  try {
    const families = await bringIntoTrouble(stage, trouble, commands.length);
    const members = await stage.read(families);
    const plays = [];
    for (const [at, family] of families.entries()) {
      const command = commands[at]?.requestFor(members[at] ?? []);
      plays.push({ family, ids: command ? [await request(family, command)] : [] });
    }
    await stage.run();
    for (const { account } of families) {
      await account.queued?.decide("succeeds");
      await account.queued?.answer();
    }
    await stage.run();
    await backend.advance(TIMEOUT_MS / 10).then(stage.run);
    return await readOutcomes(plays);
  } finally {
    await stage.close();
    await backend.pool.query(EXPIRE);
    await backend.advance(86_400_000);
  }
}

it.each(TROUBLES.filter(({ name }) => IS_SOAK || name in SAMPLE))(
  "a repair ends the same after an earlier life of its subject: $name",
  async (trouble) => {
    const commands = IS_SOAK
      ? COMMANDS.filter(({ isAtParent }) => trouble.isInChild || !isAtParent)
      : (SAMPLE[trouble.name] ?? []).map(commandNamed);
    const first = await live(trouble, commands);
    expect(first.flat()).toContain("move 1: done");
    // Each subject now gets another command than in its earlier life.
    expect((await live(trouble, commands.toReversed())).toReversed()).toEqual(first);
  },
  300_000,
);
