import { listUndelivered } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import type { Sql } from "@sagascope/core/postgres";
import { type Finding, ok, warning } from "./finding.ts";

const WHAT = "alert notifications";
const ADVICE =
  "check the channel, and the SAGASCOPE_SEAL_KEYS and SAGASCOPE_ALERT_HOSTS of a running console or worker; then save the channel to retry, and send a test";

/** Only a warning, so that a receiver's outage does not fail a deploy that runs `doctor`. */
export async function checkNotifications(sql: Sql): Promise<readonly Finding[]> {
  const undelivered = await listUndelivered(sql);
  if (undelivered.length === 0) return [ok(WHAT, "none is failing or late")];
  return undelivered.map(({ channel, count, error }) =>
    warning(WHAT, `${plural(count, "undelivered notification")} to '${channel}': ${error}`, ADVICE),
  );
}
