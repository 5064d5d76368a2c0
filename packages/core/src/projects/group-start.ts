import type { ConsumerGroup } from "../brokers/broker.ts";
import type { GroupStart } from "../brokers/broker-address.ts";
import { InvalidConfigError } from "../kernel/errors.ts";

interface GroupFacts {
  /** Whether the intake's events are only recorded, so that reading old messages repeats nothing. */
  readonly isOnlyObserved: boolean;
  /** Whether the group has had a position before. */
  readonly hasStarted?: boolean;
}

/**
 * Decide where an intake's consumer group starts. Creates nothing.
 *
 * @returns `earliest` for an existing group, which keeps its position
 * @throws {InvalidConfigError} if the choice could repeat or skip messages without the user's consent
 */
export async function decideGroupStart(
  group: ConsumerGroup,
  { isOnlyObserved, hasStarted = false }: GroupFacts,
): Promise<GroupStart> {
  const { name, startAt } = group;
  if (startAt === "latest" && !hasStarted) return "latest";
  if (startAt === "earliest" || isOnlyObserved) return "earliest";
  // The group is looked up again, because another worker may have created it just before the first message.
  if ((await group.exists()) || !(await group.hasHistory()) || (await group.exists()))
    return "earliest";
  throw new InvalidConfigError(
    "from.startAt",
    hasStarted
      ? `must be "earliest", because the broker has lost the position of group '${name}'. That reads all its messages again; to skip them instead, name a new 'group' with startAt: "latest"`
      : `is required, because group '${name}' is new and there are already messages: set "latest" to skip them, or "earliest" to process them all`,
  );
}
