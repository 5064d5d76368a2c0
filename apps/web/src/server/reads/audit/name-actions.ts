import { type AuditView, describeLetters } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { z } from "zod";
import { actionOf, type StoredAttempt } from "../subjects/attempt-words.ts";

const commandDetail = z.object({ commandId: z.string() });

/**
 * Name entries by their `seq`, as the repair form and the order's page do. One stored action has several names: a
 * `replay` can retry a call or undo a step. An entry whose command retention has deleted gets no name.
 */
export async function nameActions(
  prisma: PrismaClient,
  entries: readonly AuditView[],
): Promise<ReadonlyMap<string, string>> {
  const ids = entries.map(({ detail }) => commandDetail.safeParse(detail).data?.commandId);
  const commands = await prisma.$queryRaw<
    Pick<StoredAttempt, "id" | "kind" | "target" | "parameters" | "report">[]
  >`
    SELECT id, kind, target, parameters, result AS report FROM sagascope.operator_command
    WHERE id = ANY (${ids.filter((id) => id !== undefined)}::text[])`;
  const letters = await describeLetters(
    fromPrisma(prisma),
    commands.flatMap(({ target }) => target.letterId ?? []),
  );
  return new Map(
    entries.flatMap(({ seq, action }, at): [string, string][] => {
      const command = commands.find(({ id, kind }) => id === ids[at] && kind === action);
      const letter = letters.find(({ id }) => id === command?.target.letterId);
      return command ? [[seq, actionOf(command, letter)]] : [];
    }),
  );
}
