import type { InstanceKey } from "../ports/engine-store.ts";
import type { ProgressMark, Settling } from "./client-store.ts";
import { InstanceDeletedError, startFailureOf } from "./errors.ts";
import { instanceProgressOf } from "./instance-progress.ts";
import type { ProgressSample } from "./watching.ts";

/**
 * An instance's progress now, and after each change of its facts. Each sample is read after the consumer has asked for it,
 * so none is older than the one before, and a slow consumer causes no backlog.
 *
 * @param life - that of the caller's last sample, if it continues an earlier watch
 */
export async function* sampleProgress(
  settling: Pick<Settling, "waitForChange">,
  key: InstanceKey,
  signal: AbortSignal,
  life?: string,
): AsyncGenerator<ProgressSample, never> {
  for (let seen: ProgressMark | undefined = life ? { life, digest: "" } : undefined; ; ) {
    const reading = await settling.waitForChange({ key, seen }, signal);
    if (reading.kind === "missing" && seen === undefined)
      throw startFailureOf(key, reading.deadLetterId);
    if (reading.kind === "missing" || reading.mark.life !== (seen ?? reading.mark).life)
      throw new InstanceDeletedError(key.machineId);
    seen = reading.mark;
    yield { life: reading.mark.life, progress: instanceProgressOf(reading) };
  }
}
