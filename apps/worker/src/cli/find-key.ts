import type { InstanceSummary } from "@sagascope/core/internal";
import { ForeignSubjectError, ownsSubject } from "@sagascope/core/internal/share";
import type { OperatorClient } from "./client/operator-client.ts";
import { NotFoundError, UsageError } from "./errors.ts";

/**
 * Find an instance by `MACHINE/SUBJECT`, or by subject alone if only one machine has an instance for it.
 *
 * @throws {NotFoundError} if no instance matches
 * @throws {UsageError} if the subject is ambiguous
 */
export async function findByKey(
  client: Pick<OperatorClient, "listInstancesOfSubject" | "findShare">,
  key: string,
): Promise<InstanceSummary> {
  const at = key.indexOf("/");
  const [machine, subject] = [key.slice(0, at), key.slice(at + 1)];
  const named = at < 0 ? [] : await client.listInstancesOfSubject(subject);
  const found = named.find(({ machineId }) => machineId === machine);
  if (found !== undefined) return found;
  const [only, ...others] = await client.listInstancesOfSubject(key);
  if (only === undefined) {
    // A key with several slashes is probably a child's subject, with or without its machine, so its owner is uncertain.
    const hint = subject.includes("/") ? "" : await ownerHint(client, subject);
    throw new NotFoundError(
      `no instance '${key}'${hint || ": give MACHINE/SUBJECT, or the subject alone"}`,
    );
  }
  if (others.length === 0) return only;
  const keys = [only, ...others].map(({ machineId }) => `${machineId}/${key}`).join(", ");
  throw new UsageError(`several machines have an instance '${key}': give one of ${keys}`);
}

/** The end of a message about a subject that was not found: its owner, if that is another database. */
export async function ownerHint(
  client: Pick<OperatorClient, "findShare">,
  subject: string,
): Promise<string> {
  const share = await client.findShare();
  if (share === undefined || ownsSubject(share, subject)) return "";
  return `: ${new ForeignSubjectError(subject, share).message}`;
}
