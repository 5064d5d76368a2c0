import type { StoredReceipt } from "../../inbox/receipt.ts";
import type { SealKeyRing } from "../../kernel/seal/seal-key-ring.ts";
import type { LoadedWork } from "../../ports/engine-store.ts";
import type { CommandRecord, InstanceRecord } from "../../ports/records.ts";
import { conclude } from "../letters/conclude.ts";
import { openOriginal } from "../letters/open-original.ts";
import { planStoredReplay } from "../letters/plan-letter-command.ts";
import { isFoundByReason } from "../letters/replay-destination.ts";
import type { ReplayReport } from "../letters/replay-report.ts";
import type { Preview } from "./prepare-preview.ts";
import type { LetterCount, LetterPage, OpenLetter } from "./preview-source.ts";

/** Why a dry run cannot predict the replay of a dead letter. */
export const UNPREDICTABLE = {
  service_call: "a replay calls a service, whose code is not run here",
  imported: "another service consumes the imported message",
  destination:
    "a replay delivers the event to a relay's or feed's destination, or to another share",
  intake: "a replay passes the message to its intake again",
  chart_state: "a chart state or a timer caused it: resume the instance instead",
  sealed:
    "fields are masked, and the original was not kept or SAGASCOPE_SEAL_KEYS does not open it",
} as const;
export type Unpredictable = keyof typeof UNPREDICTABLE;

const BY_SOURCE: Readonly<Record<LetterCount["source"], Unpredictable>> = {
  envelope: "sealed",
  effect: "service_call",
  external: "imported",
  relay: "destination",
  feed: "destination",
  intake: "intake",
  state: "chart_state",
};

/** The maximum number of causes listed separately. Further causes share one entry. */
const CAUSES_MAX = 1_000;

const FAILURES_MAX = 5;

interface Counts {
  open: number;
  wouldSucceed: number;
  /**
   * The number of dead letters that would stay open, because their replay would fail again, be refused or be ignored.
   */
  wouldFail: number;
  unpredictable: number;
}

/** The open dead letters of one cause. */
export interface CausePreview extends Counts {
  /** The cause's fingerprint, or `*` for the entry that combines all unlisted causes. */
  readonly cause: string;
  readonly title: string;
  /** The number of dead letters that would fail with each error. After the first few errors, `*` counts the rest. */
  failures?: { readonly error: string; letters: number }[];
}

/** What a replay of each open dead letter would do after the deploy. */
export interface LettersReport extends Counts {
  /** How many of `wouldSucceed` need `force`, because their chart has changed. */
  needForce: number;
  /** How many of `wouldSucceed` have no effect, because the event was already processed or takes no transition. */
  withoutEffect: number;
  readonly unpredictableBy: Partial<Record<Unpredictable, number>>;
  /** The causes, largest first. */
  readonly causes: readonly CausePreview[];
}

/** What the replays of a subject's earlier dead letters would have written. */
interface Replayed {
  readonly subject: string;
  readonly instances: Map<string, InstanceRecord>;
  readonly receipts: Map<string, StoredReceipt>;
}

/**
 * Plan the replay of every open dead letter as a worker of this project would: on the version that its instance runs,
 * and after the earlier dead letters of its subject that would succeed.
 *
 * @param onProgress - called after each page; if it throws, the preview is aborted
 */
export async function previewLetters(
  preview: Preview,
  keys: SealKeyRing | undefined,
  onProgress?: (letters: number) => void,
): Promise<LettersReport> {
  const { source, startedAt, redactor } = preview;
  const none = { open: 0, wouldSucceed: 0, wouldFail: 0, unpredictable: 0 };
  const totals: Omit<LettersReport, "causes"> = {
    ...none,
    needForce: 0,
    withoutEffect: 0,
    unpredictableBy: {},
  };
  const causes = new Map<string, CausePreview>();
  const count = (
    of: Omit<LetterCount, "letters">,
    outcome: keyof Counts,
    letters = 1,
  ): CausePreview => {
    const isListed = causes.has(of.fingerprint) || causes.size < CAUSES_MAX;
    const [id, title] = isListed ? [of.fingerprint, of.causeTitle] : ["*", "other causes"];
    const cause = causes.get(id) ?? { cause: id, title: redactor.redactText(title), ...none };
    causes.set(id, cause);
    for (const counts of [totals, cause]) {
      counts.open += letters;
      counts[outcome] += letters;
    }
    return cause;
  };
  const countUnpredictable = (
    of: Omit<LetterCount, "letters">,
    letters = 1,
    reason: Unpredictable = BY_SOURCE[of.source],
  ): void => {
    count(of, "unpredictable", letters);
    totals.unpredictableBy[reason] = (totals.unpredictableBy[reason] ?? 0) + letters;
  };

  let replayed: Replayed | undefined;
  await source.readLetters(startedAt, async (page) => {
    for (const letter of page.letters) {
      if (isFoundByReason(letter.reason)) {
        countUnpredictable(letter, 1, "destination");
        continue;
      }
      if (replayed?.subject !== letter.subject)
        replayed = { subject: letter.subject, instances: new Map(), receipts: new Map() };
      const report = isMasked(letter, keys)
        ? undefined
        : await planOne(preview, keys, page, letter, replayed);
      if (report === undefined) countUnpredictable(letter);
      else if (report.outcome === "processed" || report.outcome === "duplicate") {
        count(letter, "wouldSucceed");
        if (report.checks.some(({ forcible }) => forcible)) totals.needForce += 1;
        if (report.transitions.length === 0) totals.withoutEffect += 1;
      } else {
        addFailure(count(letter, "wouldFail"), redactor.redactText(failureOf(report)));
      }
    }
    onProgress?.(totals.open);
  });
  for (const other of await source.countOtherLetters(startedAt))
    countUnpredictable(other, other.letters);
  return { ...totals, causes: [...causes.values()].sort((one, other) => other.open - one.open) };
}

/**
 * Whether the dead letter holds only a masked form of its envelope, which does not predict a replay of the original.
 */
function isMasked(letter: OpenLetter, keys: SealKeyRing | undefined): boolean {
  if (letter.redactedPaths.length === 0) return false;
  return openOriginal(letter, keys).kind !== "original";
}

/**
 * Plan one dead letter's replay as a real replay, not a dry run, because the subject's next dead letter is planned on
 * top of the resulting commit. Nothing is written.
 */
async function planOne(
  { project, env }: Preview,
  keys: SealKeyRing | undefined,
  page: LetterPage,
  letter: OpenLetter,
  { instances, receipts }: Replayed,
): Promise<ReplayReport> {
  const load: LetterPage["load"] = async (...wanted): Promise<LoadedWork> => {
    const stored = await page.load(...wanted);
    return {
      ...stored,
      instance: (key) => instances.get(key.machineId) ?? stored.instance(key),
      receipt: (key) => receipts.get(`${key.scope}\0${key.key}`) ?? stored.receipt(key),
    };
  };
  const command: CommandRecord = {
    id: "preview",
    kind: "replay",
    target: { letterId: letter.id },
    parameters: {},
    dryRun: false,
    force: true,
    reason: "preview",
    actor: "preview",
  };
  const proposal = await planStoredReplay(
    {
      env,
      keys,
      routes: project.routes,
      prepareCharts: env.machines.prepare,
      lanes: {
        ...page,
        load,
        findEnvelope: async () => undefined,
        findRecentReceipts: async () => [],
      },
    },
    command,
    letter,
  );
  const { report, commit } = await conclude(env, command, letter, proposal);
  const { machineId = "", instance, receipt } = commit ?? {};
  if (instance !== undefined)
    instances.set(machineId, { ...instance, machineId, subject: letter.subject });
  if (receipt !== undefined) receipts.set(`${receipt.scope}\0${receipt.key}`, receipt);
  return report;
}

function addFailure(cause: CausePreview, text: string): void {
  cause.failures ??= [];
  const { failures } = cause;
  const isListed = failures.length < FAILURES_MAX || failures.some(({ error }) => error === text);
  const error = isListed ? text : "*";
  const known = failures.find((one) => one.error === error);
  if (known === undefined) failures.push({ error, letters: 1 });
  else known.letters += 1;
}

function failureOf({ error, refusals }: ReplayReport): string {
  if (error !== undefined) return `${error.name}: ${error.message}`;
  return refusals[0] ?? "the event would be ignored";
}
