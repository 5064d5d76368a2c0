import { currentActor } from "../actor.ts";
import { REASON, requireReason } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { withDatabase } from "../open-database.ts";
import { flag } from "../options.ts";

export const ordersResolve = defineCommand({
  summary:
    "Resolve an incident of observed orders that later ones have overtaken. SUBJECT is any of its orders.",
  usage: "SUBJECT [--reason TEXT --yes]",
  arguments: ["SUBJECT"],
  options: { reason: REASON, yes: flag("confirm (default: dry run)") },
  run: async (invocation) => {
    const { resolveOvertakenOrders } = await import("@sagascope/core/internal");
    const { options, args, output } = invocation;
    const dryRun = !options.yes;
    const reason = dryRun ? undefined : requireReason(options);
    const { count, after } = await withDatabase(invocation, (sql) =>
      resolveOvertakenOrders(sql, { subject: args.SUBJECT, reason, actor: currentActor() }),
    );
    output.result(
      { dryRun, count, after },
      `${dryRun ? "WOULD resolve" : "resolved"} ${count} orders that are quiet after ${after}`,
    );
  },
});
