import type { Project } from "@sagascope/core";
import {
  addListing,
  findSurvey,
  type NewAddress,
  newAddressText,
  openCheckedPool,
  openReceiverReader,
  type ReceiverReader,
  receiverText,
  type WatchedBroker,
} from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { fromPg } from "@sagascope/core/postgres";
import { nameOf } from "./error-facts.ts";
import { type Finding, ok, warning } from "./finding.ts";

const NEW_SHOWN = 10;

/**
 * Check that each receiver's backlog can be read, and name what the brokers have gained since a worker first listed
 * them. A backlog or a missing consumer is no fault of the setup, so it is left to the incidents.
 */
export async function checkReceivers(
  project: Project,
  databaseUrl: string | undefined,
): Promise<readonly Finding[]> {
  const reader = openReceiverReader(project);
  try {
    const findings = [...(await checkBacklogs(project, reader))];
    for (const broker of reader.brokers)
      findings.push(...(await checkAddresses(project, broker, databaseUrl)));
    return findings;
  } finally {
    await reader.close();
  }
}

async function checkBacklogs(
  { receivers: declared = [] }: Project,
  { receivers }: ReceiverReader,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const { name, address, read } of receivers) {
    const { broker, problem } = await read();
    if (problem === undefined) continue;
    const setting = broker === "kafka" ? "group" : "queue";
    const fix = {
      missing: `set the receiver's '${setting}' to its name at the broker, or remove the receiver`,
      denied: problem.detail ?? "",
      unreachable: "check the broker's log",
      unsupported: `${problem.detail}; its stalled orders are found without the broker's counts`,
    }[problem.reason];
    findings.push(
      warning(
        `receiver '${name}'`,
        `names ${receiverText({ address, broker, unread: problem })}`,
        fix,
      ),
    );
  }
  const count = receivers.length - findings.length;
  if (count > 0)
    findings.unshift(ok("receivers", `the backlog of ${plural(count, "receiver")} can be read`));
  for (const { name, topic, queue, group } of declared) {
    if (
      (queue ?? group) === undefined ||
      receivers.some((one) => one.name === name && one.topic === topic)
    )
      continue;
    const [setting, broker] = queue === undefined ? ["group", "Kafka"] : ["queue", "RabbitMQ"];
    const found = `has a ${setting}, but no intake reads an existing address of ${broker} into '${topic}'`;
    findings.push(warning(`receiver '${name}'`, found, `remove '${setting}', or add that intake`));
  }
  return findings;
}

async function checkAddresses(
  project: Project,
  { id, name, topics, isListingOptional, listAddresses }: WatchedBroker,
  databaseUrl: string | undefined,
): Promise<readonly Finding[]> {
  const what = `new ${name === "kafka" ? "topics" : "routing keys and queues"} on ${name}`;
  let listed: Awaited<ReturnType<typeof listAddresses>>;
  try {
    listed = await listAddresses();
  } catch (error) {
    const { managementProblem } = error as { readonly managementProblem?: string };
    const found = `not checked, because ${managementProblem ?? `they cannot be listed (${nameOf(error)})`}`;
    const fix = managementProblem
      ? "correct the broker's 'management' option"
      : "check the broker's log";
    return [isListingOptional ? ok(what, found) : warning(what, found, fix)];
  }
  const before = databaseUrl && (await readSurvey(databaseUrl, project.name, id));
  if (!before) return [ok(what, "not checked, because no worker has listed them yet")];
  const { found } = addListing(before, listed, { atMs: Date.now(), topics });
  if (found.length === 0) return [ok(what, "none")];
  const more = found.length - NEW_SHOWN;
  return [
    ...found.slice(0, NEW_SHOWN).map((address) => newAddressFinding(what, address)),
    ...(more > 0
      ? [
          warning(
            what,
            `${more} more are not observed`,
            "narrow the broker's 'scope' to your services",
          ),
        ]
      : []),
  ];
}

function newAddressFinding(what: string, address: NewAddress): Finding {
  const [found, fix] =
    address.kind === "queue"
      ? ["has no receiver, so its backlog is not read", "add a receiver"]
      : [
          "is read by no intake, so orders that go on there seem quiet",
          "run 'sagascope init --from' again for the lines to add",
        ];
  const exclusion = JSON.stringify(`!${address.queue ?? address.name}`);
  return warning(
    what,
    `${newAddressText(address)} ${found}`,
    `${fix}, or add ${exclusion} to the broker's 'scope'`,
  );
}

/** Undefined also if the database cannot be read, which another check reports. */
async function readSurvey(
  databaseUrl: string,
  project: string,
  broker: string,
): ReturnType<typeof findSurvey> {
  const pool = openCheckedPool(databaseUrl, { max: 1, name: "sagascope-cli" });
  return findSurvey(fromPg(pool), { project, broker })
    .catch(() => undefined)
    .finally(() => pool.end());
}
