import { watchDestination } from "../../kernel/destination-outage.ts";
import type { Logger } from "../../kernel/logger.ts";
import { classifySendFailure } from "../../kernel/send-failure.ts";
import { createSendGate } from "../../kernel/send-gate.ts";
import type { ClaimedRow } from "../outbox-storage.ts";
import type { Verdict } from "../work/work-run.ts";
import type { RelaySettings } from "./relay-settings.ts";

/** Publishes a message, unless the gate of its destination holds it back. */
type GatedOffer = (row: ClaimedRow, publish: () => Promise<Verdict>) => Promise<Verdict>;

/** Create the gate of a relay. It is in memory, because the outbox's database may lack Sagascope's schema. */
export function createGatedOffer(options: {
  readonly owner: string;
  readonly settings: RelaySettings;
  readonly nowMs: () => number;
  readonly logger: Logger;
}): GatedOffer {
  const { owner, settings, nowMs, logger } = options;
  const gate = createSendGate(nowMs, watchDestination(logger, "a relay's destination", { owner }));
  let probe: Promise<Verdict> | undefined;

  const send = async (row: ClaimedRow, publish: () => Promise<Verdict>): Promise<Verdict> => {
    const sending = gate.start(row.id, row.key ?? row.id);
    const verdict = await publish();
    if (verdict.kind === "delivered") sending.accepted();
    if (verdict.kind !== "failed") return verdict;
    const { error } = verdict;
    const counts = sending.failed(classifySendFailure(error, new Date(), settings), error);
    return counts ? verdict : { ...verdict, outage: { probeInMs: gate.probeInMs() } };
  };

  return async (row, publish) => {
    // If the probe succeeds, the rest of its batch follows in the same round.
    if (gate.isClosed() && probe !== undefined) await probe;
    const delayMs = gate.admit(row.id);
    if (delayMs > 0) return { kind: "held", delayMs };
    if (!gate.isClosed()) return send(row, publish);
    probe = send(row, publish);
    return probe;
  };
}
