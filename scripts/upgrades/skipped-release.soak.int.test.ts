import { it } from "vitest";
import { expectRollingUpgrade, UPGRADE_TIMEOUT_MS } from "./rolling-upgrade.ts";

it(
  "orders keep the bank's books right through an upgrade from 0.7.0, a rollback and a second upgrade",
  { timeout: UPGRADE_TIMEOUT_MS },
  () => expectRollingUpgrade("0.7.0"),
);
