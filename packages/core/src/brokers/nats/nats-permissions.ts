import { valueAt } from "../../kernel/json-pointer.ts";
import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import type { JetStreamConnection } from "./nats-connection.ts";
import { apiPrefixOf, serverDomainOf } from "./nats-domain.ts";
import { findStreamOf, listConsumers, matchesSubject } from "./nats-subjects.ts";

/** The subject on which NATS 2.10 and later report the user's own permissions. */
const USER_INFO = "$SYS.REQ.USER.INFO";

/** What an import reads, and where its replays go. */
interface NatsAccess {
  readonly stream: string;
  readonly consumer: string;
  readonly destinations: readonly string[];
  readonly timeoutMs: number;
}

/**
 * Returns one message for each permission that is missing or cannot be checked. Read-only requests are actually sent.
 * Publishing is never tried, because a core NATS subscriber would receive even a message that the stream rejects.
 */
export async function checkNatsPermissions(
  nats: JetStreamConnection,
  access: NatsAccess,
): Promise<readonly string[]> {
  const { stream, consumer, destinations } = access;
  const problems: string[] = [];
  const attempt = (action: string, request: Promise<unknown>): Promise<void> =>
    request.then(
      () => undefined,
      (error: unknown) => {
        if (error instanceof BrokerDeniedError)
          problems.push(`may not ${action}: ${error.message}`);
        else if (!(error instanceof BrokerAddressMissingError)) throw error;
      },
    );
  await nats.use(async () => undefined); // connect first, so that a rejected login is not reported as a missing permission
  await attempt(
    "import",
    nats.manage("the consumer", ({ consumers }) => consumers.info(stream, consumer)),
  );
  const { subjects = [] } = (await nats.streamInfo(stream)).config;
  for (const name of new Set(subjects.flatMap(watchedStream))) {
    const read = nats.manage(name, ({ streams }) => streams.getMessage(name, { seq: 1 }));
    await attempt(`import messages of stream '${name}'`, read);
  }
  for (const subject of destinations)
    await attempt(
      `replay to '${subject}'`,
      findStreamOf(nats, subject).then((name) => listConsumers(nats, name)),
    );
  return [...problems, ...(await checkPublishing(nats, access))];
}

/** The stream that an advisory subject names, unless it is a wildcard. */
function watchedStream(subject: string): readonly string[] {
  return /^\$JS\.EVENT\.ADVISORY\.CONSUMER\.[^.]+\.([^.*>]+)\./.exec(subject)?.slice(1) ?? [];
}

async function checkPublishing(
  nats: JetStreamConnection,
  { stream, consumer, destinations, timeoutMs }: NatsAccess,
): Promise<readonly string[]> {
  const { user, needsLogin, api } = await nats.use(async ({ connection, domain }) => {
    const reply = await connection
      .request(USER_INFO, undefined, { timeout: timeoutMs })
      .catch(() => undefined);
    return {
      user: reply && valueAt(bodyJson(reply.data), "/data"),
      needsLogin: connection.info?.auth_required === true,
      // A server maps its own domain's subjects to the plain ones before it checks permissions.
      api: apiPrefixOf(domain === serverDomainOf(connection) ? undefined : domain),
    };
  });
  if (user === undefined) {
    const unchecked = `permission to consume and to replay cannot be checked: that needs NATS 2.10 and permission to publish to ${USER_INFO}`;
    return needsLogin ? [unchecked] : [];
  }
  const matching = (list: "allow" | "deny", subject: string): boolean | undefined => {
    const filters = valueAt(user, `/permissions/publish/${list}`);
    return Array.isArray(filters)
      ? filters.some((filter) => matchesSubject(String(filter), subject))
      : undefined;
  };
  const needed: readonly (readonly [action: string, subject: string])[] = [
    ["import", `${api}.CONSUMER.MSG.NEXT.${stream}.${consumer}`],
    ["import", `$JS.ACK.${stream}.${consumer}.1.1.1.1.0`],
    ...destinations.map((subject) => ["replay", subject] as const),
  ];
  return needed
    .filter(([, subject]) => matching("allow", subject) === false || matching("deny", subject))
    .map(([action, subject]) => `may not ${action}: publishing to '${subject}' is not permitted`);
}
