import { findVacuumHolder, readDatabaseSize, type VacuumHolder } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { sizeText } from "../size-text.ts";
import { type Finding, ok, warning } from "./finding.ts";

/** A holder is harmless until the work queues have this many dead rows, or it has lasted this long. */
const DEAD_ROWS_MAX = 10_000;
const SECONDS_MAX = 3_600;

/** Report the database's size and growth, and what holds back vacuum. */
export async function checkGrowth(sql: Sql): Promise<readonly Finding[]> {
  const { bytes, bytesPerDay } = await readDatabaseSize(sql);
  const growth =
    bytesPerDay === null
      ? "its daily growth is shown once workers have run for a day"
      : `${bytesPerDay < 0 ? "shrinking" : "growing"} by ${sizeText(Math.abs(bytesPerDay))} per day`;
  return [
    ok("database size", `${sizeText(bytes)}; ${growth}`),
    judgeVacuum(await findVacuumHolder(sql)),
  ];
}

export function judgeVacuum(holder: VacuumHolder | undefined): Finding {
  if (holder === undefined) return ok("vacuum", "no old transaction or slot holds it back");
  const { seconds, transactions, deadRows } = holder;
  const [who, fix] = describe(holder);
  const age = seconds === null ? `${transactions} transactions` : `${Math.round(seconds)} s`;
  const found = `held back for ${age} by ${who}; the work queues have about ${deadRows} dead rows`;
  const isHarmful = deadRows >= DEAD_ROWS_MAX || (seconds ?? 0) >= SECONDS_MAX;
  return isHarmful ? warning("vacuum", found, fix) : ok("vacuum", found);
}

function describe({ kind, name, user, application }: VacuumHolder): [who: string, fix: string] {
  const details = [user && `role ${user}`, application && `application ${application}`];
  const session = [`process ${name}`, ...details.filter(Boolean)].join(", ");
  switch (kind) {
    case "transaction":
      return [
        `a transaction (${session})`,
        `let it finish, or end it: SELECT pg_terminate_backend(${name})`,
      ];
    case "prepared-transaction":
      return [
        `the prepared transaction '${name}'`,
        "have its transaction manager finish it, or use COMMIT PREPARED or ROLLBACK PREPARED",
      ];
    case "replication-slot":
      return [
        `the replication slot '${name}'`,
        "end long queries on its standby; if the standby is gone, drop the slot with pg_drop_replication_slot",
      ];
    case "standby":
      return [
        `a standby (${session})`,
        "end long queries on that standby, or turn off its hot_standby_feedback",
      ];
  }
}
