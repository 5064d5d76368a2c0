import { it } from "vitest";
import { expectRollingUpgrade, UPGRADE_TIMEOUT_MS } from "./rolling-upgrade.ts";

it.for(["0.7.0", "0.8.0"] as const)(
  "orders keep the bank's books right through an upgrade from %s, a rollback and a second upgrade",
  { timeout: UPGRADE_TIMEOUT_MS },
  (release) => expectRollingUpgrade(release),
);
