export interface GroupOptions<Item, Answer> {
  /**
   * Process a batch atomically.
   *
   * @returns one result per item, in order
   */
  readonly run: (items: readonly Item[]) => Promise<readonly Answer[]>;
  /** Select the next batch from the queued items. Returns their indexes in order, and at least one. */
  readonly choose: (waiting: readonly Item[]) => readonly number[];
  /** Maximum number of batches in flight. */
  readonly groupsMax: number;
  /** Number of calls that must be queued before a batch starts while another is in flight; default 1. */
  readonly besideMin?: number;
  /**
   * Whether an error applies to the whole batch. Any other error may come from a single item, so the items are retried
   * individually.
   */
  readonly isShared: (error: unknown) => boolean;
}

interface Waiting<Item, Answer> {
  readonly item: Item;
  resolve(answer: Answer): void;
  reject(error: unknown): void;
}

/**
 * Batch the calls that are made in one event loop turn, or while other batches are in flight. Each caller gets its own
 * result or error, as if it had not been batched. Queued calls run in arrival order.
 */
export function groupCalls<Item, Answer>(
  options: GroupOptions<Item, Answer>,
): (item: Item) => Promise<Answer> {
  const { run, choose, groupsMax, besideMin = 1, isShared } = options;
  const waiting: Waiting<Item, Answer>[] = [];
  let inFlight = 0;
  let isPumpScheduled = false;

  const runAll = async (group: readonly Waiting<Item, Answer>[]): Promise<void> => {
    try {
      const answers = await run(group.map(({ item }) => item));
      for (const [at, { resolve }] of group.entries()) resolve(answers[at] as Answer);
    } catch (error) {
      if (group.length === 1 || isShared(error)) for (const { reject } of group) reject(error);
      else for (const one of group) await runAll([one]);
    }
  };

  const takeNext = (): readonly Waiting<Item, Answer>[] => {
    const chosen = new Set(choose(waiting.map(({ item }) => item)));
    const taken = waiting.filter((_one, at) => chosen.has(at));
    waiting.splice(0, waiting.length, ...waiting.filter((_one, at) => !chosen.has(at)));
    return taken;
  };

  const pump = (): void => {
    isPumpScheduled = false;
    while (inFlight < groupsMax && waiting.length >= (inFlight === 0 ? 1 : besideMin)) {
      inFlight += 1;
      void runAll(takeNext()).then(() => {
        inFlight -= 1;
        pump();
      });
    }
  };

  return (item) =>
    new Promise((resolve, reject) => {
      waiting.push({ item, resolve, reject });
      if (isPumpScheduled) return;
      isPumpScheduled = true;
      setImmediate(pump);
    });
}

/**
 * Select the longest prefix of the queue whose total weight is at most `weightMax`. A heavier item forms a batch of its
 * own.
 */
export function upToWeight<Item>(
  weightOf: (item: Item) => number,
  weightMax: number,
): GroupOptions<Item, unknown>["choose"] {
  return (waiting) => {
    let weight = 0;
    const tooMany = waiting.findIndex((item) => {
      weight += weightOf(item);
      return weight > weightMax;
    });
    const count = tooMany < 0 ? waiting.length : Math.max(1, tooMany);
    return Array.from({ length: count }, (_one, at) => at);
  };
}
