import { every } from "../../kernel/every.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { ReceiverStore } from "../../ports/receiver-store.ts";
import type { Project } from "../../projects/define-project.ts";
import { addListing } from "../../receivers/new-addresses.ts";
import {
  openReceiverReader,
  type WatchedBroker,
  type WatchedReceiver,
} from "../../receivers/receiver-reader.ts";

const READ_MS = 15_000;
/** A survey lists a whole cluster or virtual host. */
const READS_PER_SURVEY = 8;
/** A worker asks several times per interval whether a reading is due, so that it can take over from another. */
const POLLS_PER_READ = 5;

/** Keep the readings of a project's receivers and its brokers' new addresses current, in turns with the other workers. */
export function startReceiverWatch(options: {
  readonly project: Project;
  readonly store: ReceiverStore;
  readonly logger: Logger;
  readonly intervalMs?: number;
}): { stop(): Promise<void> } {
  const { store, logger, intervalMs = READ_MS } = options;
  const project = options.project.name;
  const reader = openReceiverReader(options.project);
  let isStopped = false;

  const read = async ({ name, topic, address, read }: WatchedReceiver): Promise<void> => {
    const claim = await store.claimReceiver({ project, topic, address }, intervalMs);
    if (claim === undefined) return;
    const sample = await read();
    if (isStopped) return;
    await store.recordSample(claim, sample);
    const { problem } = sample;
    // An outage is logged by the intakes.
    if (
      problem === undefined ||
      ["unreachable", claim.record?.problem?.reason].includes(problem.reason)
    )
      return;
    logger.warn("a receiver's backlog cannot be read; run 'sagascope doctor'", {
      receiver: name,
      address,
      ...problem,
    });
  };
  const survey = async ({ id, topics, listAddresses }: WatchedBroker): Promise<void> => {
    const claim = await store.claimSurvey({ project, broker: id }, READS_PER_SURVEY * intervalMs);
    // `doctor` says why a broker cannot be listed.
    const listed = claim && (await listAddresses().catch(() => undefined));
    if (claim === undefined || listed === undefined) return;
    await store.storeSurvey(
      claim,
      addListing(claim.record ?? undefined, listed, { atMs: claim.atMs, topics }),
    );
  };
  const run = async (): Promise<void> => {
    for (const broker of reader.brokers) if (!isStopped) await survey(broker);
    for (const receiver of reader.receivers) if (!isStopped) await read(receiver);
  };

  const task = every(
    intervalMs / POLLS_PER_READ,
    run,
    logger,
    "receivers' backlogs could not be stored",
  );
  if (reader.brokers.length > 0) {
    task.start();
    task.runIn(0);
  }
  return {
    async stop() {
      isStopped = true;
      await Promise.all([task.stop(), reader.close()]);
    },
  };
}
