import { StoreUnavailableError } from "../../kernel/errors.ts";
import { type GroupOptions, groupCalls, upToWeight } from "../../kernel/group-calls.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { MemberKey } from "../../ports/step-commit.ts";

const LOADS_MAX = 200;

/**
 * Wrap a store so that concurrent loads share one round trip. A load never joins a round trip that is already in
 * flight, so it sees every earlier commit.
 */
export function groupLoads(store: LaneStore): LaneStore {
  const load = grouped(async (requests: readonly Parameters<LaneStore["load"]>[]) => {
    const loaded = await store.load(
      requests.flatMap(([instances]) => instances),
      requests.flatMap(([, receipts]) => receipts),
    );
    return requests.map(() => loaded);
  });
  const findMembers = grouped(async (requests: readonly (readonly MemberKey[])[]) => {
    const members = [...(await store.findMembers(requests.flat()))];
    return requests.map(({ length }) => members.splice(0, length));
  });
  return {
    ...store,
    load: (...request) => load(request),
    findMembers,
  };
}

function grouped<Item, Answer>(
  run: GroupOptions<Item, Answer>["run"],
): (item: Item) => Promise<Answer> {
  return groupCalls({
    run,
    choose: upToWeight(() => 1, LOADS_MAX),
    groupsMax: 1,
    isShared: (error) => error instanceof StoreUnavailableError,
  });
}
