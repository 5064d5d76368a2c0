import { identifyDatabase } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { readProcedure, router } from "../init.ts";

export const sharesRouter = router({
  /** This console's database and its share, for `doctor` to compare with those of its siblings. */
  own: readProcedure().query(({ ctx }) => identifyDatabase(fromPg(ctx.pool))),
});
