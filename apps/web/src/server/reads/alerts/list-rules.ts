import { parseSealKeys } from "@sagascope/core";
import { openChannel, type QuietHours } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";

/** A rule, with the channels that it notifies. */
export interface RuleView {
  readonly id: string;
  readonly name: string;
  readonly signal: string;
  readonly threshold: number;
  readonly machineId: string | undefined;
  readonly channels: readonly Pick<ChannelView, "id" | "name" | "problem">[];
  readonly quiet: QuietHours | undefined;
  readonly enabled: boolean;
}

/** A channel without its secrets. */
export interface ChannelView {
  readonly id: string;
  readonly name: string;
  readonly kind: string;
  /** The non-secret part of the channel's destination. */
  readonly settings: Readonly<Record<string, unknown>>;
  readonly updatedAt: Date;
  /** Why the console cannot decrypt the channel's secrets; absent if it can. */
  readonly problem?: string;
}

export async function listRules(prisma: PrismaClient, sealKeys?: string): Promise<RuleView[]> {
  const [rules, channels] = await Promise.all([
    prisma.alertRule.findMany({ orderBy: { name: "asc" } }),
    listChannels(prisma, sealKeys),
  ]);
  return rules.map(({ id, name, signal, threshold, machineId, quiet, enabled, ...rule }) => ({
    id,
    name,
    signal,
    threshold,
    enabled,
    machineId: machineId ?? undefined,
    quiet: (quiet ?? undefined) as QuietHours | undefined,
    channels: channels
      .filter((channel) => rule.channels.includes(channel.id))
      .map(({ id, name, problem }) => ({ id, name, problem })),
  }));
}

export async function listChannels(
  prisma: PrismaClient,
  sealKeys?: string,
): Promise<ChannelView[]> {
  const rows = await prisma.alertChannel.findMany({
    select: { id: true, name: true, kind: true, settings: true, sealed: true, updatedAt: true },
    orderBy: { name: "asc" },
  });
  const keys = sealKeys ? parseSealKeys(sealKeys) : undefined;
  return rows.map(({ sealed, ...row }) => ({
    ...row,
    settings: row.settings as Record<string, unknown>,
    problem: openChannel(keys, { ...row, sealed }).problem,
  }));
}
