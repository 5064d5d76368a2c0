import type { EngineOptions } from "@sagascope/core";
import type { WorkerPace } from "../../env.ts";

/** The engine's concurrency limits from the environment. Unset ones keep the engine's defaults. */
export function engineLimitsFromEnv({
  callsMax,
  heldMax,
  batchMax,
  batchesMax,
  cacheMb,
  inFlightMb,
  sweepMs,
}: WorkerPace): Pick<EngineOptions, "limits" | "effectConcurrency"> {
  return {
    limits: {
      ...(heldMax === undefined ? {} : { heldMax }),
      ...(batchMax === undefined ? {} : { batchMax }),
      ...(batchesMax === undefined ? {} : { batchesMax }),
      ...(cacheMb === undefined ? {} : { cacheBytesMax: cacheMb * 2 ** 20 }),
      ...(inFlightMb === undefined ? {} : { inFlightBytesMax: inFlightMb * 2 ** 20 }),
      ...(sweepMs === undefined ? {} : { sweepMs }),
    },
    ...(callsMax === undefined ? {} : { effectConcurrency: callsMax }),
  };
}
