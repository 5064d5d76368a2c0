import { itemIndexOf, ownerOfCall } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { paths } from "@/lib/paths.ts";
import { describeInstances, rowSelect } from "../instances/describe-instances.ts";
import { getSagaModels } from "../sagas/read-saga.ts";
import type { SearchHit } from "./search-hit.ts";

/** A key is `<machine>/<subject>/<call>/<number>`. An item adds its index, and the id of a call may contain a slash. */
const SEGMENTS_AFTER_SUBJECT = [2, 3, 4, 5];
const DEPTH_MAX = 10;

interface KeyedCall {
  readonly machineId: string;
  readonly subject: string;
  readonly ref: string;
}

/** The step whose call has this idempotency key, with its path through the family. The key's form names the instance. */
export async function findByKey(prisma: PrismaClient, key: string): Promise<SearchHit[]> {
  const call = await findCall(prisma, key);
  if (call === undefined) return [];
  const { machineId, subject, ref } = call;
  const row = await prisma.instance.findUnique({
    where: { machineId_subject: { machineId, subject } },
    select: rowSelect,
  });
  if (row === null) return [];
  const [[instance], models, ancestors] = await Promise.all([
    describeInstances(prisma, [row]),
    getSagaModels(prisma, [row.chartId]),
    findAncestors(prisma, subject),
  ]);
  const saga = models.get(row.chartId)?.saga;
  const owner = saga && ownerOfCall(saga, call);
  const item = itemIndexOf(ref);
  const step = owner ? `${owner.step}${item === undefined ? "" : `[${item}]`}` : ref;
  const path = [...ancestors, call].map((one) => one.machineId);
  return [
    {
      kind: "instance",
      id: `${machineId}/${subject}`,
      title: ancestors[0]?.subject ?? subject,
      subtitle: `Idempotency key of ${owner?.isCompensation ? "the compensation of " : ""}${step}, in ${path.join(" › ")}`,
      href: paths.instance(machineId, subject, { step: owner?.step }),
      exact: true,
      at: row.startedAt,
      displayStatus: instance?.displayStatus,
      retries: instance?.retries,
      remains: instance?.remains,
    },
  ];
}

/** The calls that lead to a child saga, from its root down. A child's subject is the key of its parent's call. */
async function findAncestors(prisma: PrismaClient, subject: string): Promise<KeyedCall[]> {
  const ancestors: KeyedCall[] = [];
  let parent = await findCall(prisma, subject);
  for (; parent && ancestors.length < DEPTH_MAX; parent = await findCall(prisma, parent.subject))
    ancestors.unshift(parent);
  return ancestors;
}

async function findCall(prisma: PrismaClient, key: string): Promise<KeyedCall | undefined> {
  const [machineId = "", ...rest] = key.split("/");
  const subjects = SEGMENTS_AFTER_SUBJECT.map((count) => rest.slice(0, -count).join("/"));
  if (!subjects[0]) return undefined;
  const call = await prisma.effect.findFirst({
    where: { machineId, subject: { in: subjects }, idempotencyKey: key },
    select: { machineId: true, subject: true, ref: true },
    orderBy: { revision: "desc" },
  });
  return call ?? undefined;
}
