import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import type { KafkaConnection } from "./kafka-connection.ts";

/** Kafka's codes of ACL operations. */
const OPERATIONS = { Read: 3, Write: 4 } as const;

/** Report the permissions that the account lacks for reading a topic and replaying to others. */
export async function checkKafkaPermissions(
  kafka: KafkaConnection,
  { topic, group }: { readonly topic: string; readonly group: string },
  destinations: readonly string[],
  reading: "import" | "read" = "import",
): Promise<readonly string[]> {
  const problems: string[] = [];
  const unchecked: string[] = [];
  const need = async (purpose: string, operation: keyof typeof OPERATIONS, name: string) => {
    const acl = `${operation} on topic '${name}'`;
    try {
      await kafka.partitionsOf(name);
    } catch (error) {
      if (!(error instanceof BrokerAddressMissingError)) throw error;
      problems.push(
        `cannot ${purpose}: topic '${name}' does not exist, or the account lacks ${acl}`,
      );
      return;
    }
    const allowed = await kafka
      .inspect((inspector) => inspector.operationsOn(name))
      .catch((error: unknown) => (error instanceof BrokerDeniedError ? [] : undefined));
    if (allowed === undefined) unchecked.push(acl);
    else if (!allowed.some((code) => code === OPERATIONS[operation]))
      problems.push(`cannot ${purpose}: the account lacks ${acl}`);
  };
  await need(reading, "Read", topic);
  if (problems.length === 0)
    await kafka
      .inspect((inspector) => inspector.checkGroup(group, topic))
      .catch((error: unknown) => {
        const acl = `Read on group '${group}'`;
        if (error instanceof BrokerDeniedError)
          problems.push(`cannot ${reading}: the account lacks ${acl}`);
        else unchecked.push(acl);
      });
  for (const destination of destinations) await need("replay", "Write", destination);
  return unchecked.length === 0
    ? problems
    : [...problems, `the server did not report whether the account has ${unchecked.join(", ")}`];
}

/**
 * Report the permissions that the account lacks for an intake.
 *
 * @param isCreated - whether the topic is created on first use; if it is still missing, there is nothing to check
 */
export async function checkKafkaReading(
  kafka: KafkaConnection,
  from: { readonly topic: string; readonly group: string },
  isCreated = false,
): Promise<readonly string[]> {
  try {
    if (isCreated) await kafka.partitionsOf(from.topic);
  } catch (error) {
    if (error instanceof BrokerAddressMissingError) return [];
    throw error;
  }
  return checkKafkaPermissions(kafka, from, [], "read");
}
