import { shareTotals } from "../../reads/overview/share-totals.ts";
import { getShellCounts } from "../../reads/shell/get-shell-counts.ts";
import { readProcedure, router } from "../init.ts";

export const shellRouter = router({
  counts: readProcedure().query(async ({ ctx }) =>
    getShellCounts(ctx, ctx.actor.machines !== undefined, await shareTotals(ctx)),
  ),
});
