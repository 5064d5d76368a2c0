import type { LaneStore } from "../../ports/engine-store.ts";
import type { PlanEnvironment } from "../planning/plan-environment.ts";
import type { PreparedWork } from "../planning/plan-work.ts";
import { dedupOf } from "./dedup.ts";
import { decodeForPlan } from "./delivery-work.ts";
import type { BatchWork } from "./sort-work.ts";
import { openHandling } from "./trace-work.ts";
import { laneOf } from "./work.ts";

/** Decode what is delivered, and read for each call that failed the envelope that led to it; only those wait for anything. */
export async function prepareAll(
  {
    env,
    store,
  }: { readonly env: PlanEnvironment; readonly store: Pick<LaneStore, "findEnvelope"> },
  works: readonly BatchWork[],
): Promise<readonly PreparedWork[]> {
  const decoded = works.map((work) => prepare(env, work));
  const prepared = env.markNewerRoutes?.(decoded) ?? decoded;
  if (works.every((work) => causeToRead(work) === undefined)) return prepared;
  return Promise.all(
    (await prepared).map(async (item) => {
      const id = causeToRead(item.work);
      return id === undefined ? item : { causeEnvelope: await store.findEnvelope(id), ...item };
    }),
  );
}

function prepare({ machines }: PlanEnvironment, work: BatchWork): PreparedWork {
  const span = openHandling(work);
  if (work.kind !== "delivery") return { work, span };
  const decoded = decodeForPlan(work.delivery.envelope);
  return { work, span, decoded, dedup: dedupOf(machines, laneOf(work), decoded) };
}

function causeToRead(work: BatchWork): string | undefined {
  return work.kind === "effect-result" && work.outcome.kind === "failed"
    ? work.effect.causeEventId
    : undefined;
}
