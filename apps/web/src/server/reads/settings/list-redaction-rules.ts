import type { RedactionSettings } from "@sagascope/core";
import type { PrismaClient } from "@sagascope/database";

/** A project's redaction rules for one machine or, without `machineId`, for data that belongs to no machine. */
export interface RedactionRuleView {
  readonly project: string;
  readonly machineId: string | undefined;
  readonly settings: RedactionSettings;
  readonly registeredAt: Date;
}

/** The registered rules. Each project's own rules precede those of its machines. */
export async function listRedactionRules(prisma: PrismaClient): Promise<RedactionRuleView[]> {
  const rows = await prisma.redactionRule.findMany({
    orderBy: [{ project: "asc" }, { machineId: "asc" }],
  });
  return rows.map(({ machineId, settings, ...row }) => ({
    ...row,
    machineId: machineId || undefined,
    settings: settings as RedactionSettings, // the cast is safe: the settings were validated when the project was defined
  }));
}
