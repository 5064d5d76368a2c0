import { readArrival } from "../../brokers/read-arrival.ts";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { intakeTopic } from "../../projects/intake.ts";
import type { Planning } from "../operation-dependencies.ts";

const PROBE_KEY = "sagascope.probe";

/**
 * The routing key with which an intake on an exchange received a failed message. An event keeps its key only as its type, so
 * the message is decoded with a made-up key, which shows whether the intake stores keys that way, and gives the event's id.
 *
 * @returns undefined unless the stored events agree on one key
 */
export async function findObservedKey(
  { project, commands }: Pick<Planning, "project" | "commands">,
  { body, headers, rawHeaders, properties }: RawMessage,
): Promise<string | undefined> {
  const keys = new Set<string>();
  for (const intake of project?.intakes ?? []) {
    const { from, decode } = intake;
    if (typeof from === "string" || from.exchange === undefined) continue;
    const routing = { exchange: from.exchange, routingKey: PROBE_KEY };
    const details = () => ({ rawHeaders, properties: { ...properties, ...routing } });
    const read = readArrival({ body, headers, details }, { decode });
    if (read.kind !== "envelope" || read.envelope.type !== PROBE_KEY) continue;
    const { id, source, subject = "" } = read.envelope;
    const event = { topic: intakeTopic(intake), id, source, subject };
    for (const type of await commands.imported.listEventTypes(event)) keys.add(type);
  }
  return keys.size === 1 ? [...keys][0] : undefined;
}
