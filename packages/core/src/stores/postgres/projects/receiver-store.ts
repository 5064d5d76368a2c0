import type { ReceiverStore } from "../../../ports/receiver-store.ts";
import type { Sql } from "../sql.ts";
import { claimSurvey, storeSurvey } from "./broker-surveys.ts";
import { claimReceiver, recordReceiverSample } from "./receiver-readings.ts";

export function postgresReceiverStore(sql: Sql): ReceiverStore {
  return {
    claimReceiver: (key, intervalMs) => claimReceiver(sql, key, intervalMs),
    recordSample: (claim, sample) => recordReceiverSample(sql, claim, sample),
    claimSurvey: (key, intervalMs) => claimSurvey(sql, key, intervalMs),
    storeSurvey: (claim, record) => storeSurvey(sql, claim, record),
  };
}
