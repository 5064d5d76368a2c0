import { expect, it, vi } from "vitest";
import { StoreUnavailableError } from "../kernel/errors.ts";
import { silentLogger } from "../kernel/logger.ts";
import type { EffectRecord } from "../ports/records.ts";
import { createCallBacklog } from "./call-backlog.ts";
import { NEVER_ABORTED } from "./when-available.ts";

it("holds a call through an outage, and asks for another claim if one began before the call was stored", async () => {
  const outage = new StoreUnavailableError("defer service calls", new Error("down"));
  const deferCalls = vi.fn(async () => undefined).mockRejectedValueOnce(outage);
  const backlog = createCallBacklog({ deferCalls }, silentLogger, NEVER_ABORTED);
  const foundNothing = { isFull: false, isLargeFull: false };
  backlog.add({ id: "7", token: "1" } as EffectRecord, false);
  backlog.flush();
  const endEarlyClaim = backlog.beginClaim();
  expect(backlog.heldIds()).toEqual(["7"]);

  await backlog.written();
  expect(deferCalls).toHaveBeenCalledTimes(2);
  endEarlyClaim(foundNothing);
  expect([backlog.heldIds(), backlog.hasMore(false)]).toEqual([[], true]);
  backlog.beginClaim()(foundNothing);
  expect(backlog.hasMore(false)).toBe(false);
});
