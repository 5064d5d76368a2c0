// @soak: the number of orders is sized in rolling-upgrade.ts.
import { it } from "vitest";
import { PREVIOUS_RELEASE } from "../compatibility/build-release.ts";
import { expectRollingUpgrade, UPGRADE_TIMEOUT_MS } from "./rolling-upgrade.ts";

it(
  `orders keep the bank's books right through an upgrade from ${PREVIOUS_RELEASE}, a rollback on a newer schema, a second upgrade and requiring this release`,
  { timeout: UPGRADE_TIMEOUT_MS },
  () => expectRollingUpgrade(PREVIOUS_RELEASE),
);
