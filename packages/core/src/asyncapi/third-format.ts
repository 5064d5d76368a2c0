import { groupBy } from "../kernel/group-by.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import { ATTRIBUTES, INSTANCE_KEYS, PLAIN_JSON_OF } from "./extensions.ts";
import {
  componentsOf,
  dataOf,
  keyOfReference,
  mapComponents,
  mapObjects,
  messageKeysOf,
  needsRequestId,
} from "./generated-messages.ts";
import { withRequiredKeys } from "./instance-keys.ts";
import { without } from "./with-traits.ts";

/** The fields of an entry of `x-endpoints` that format 4 added. */
const ADDED_FIELDS =
  "database clientPrefix domain account region messageGroup subjectPrefix defaultType".split(" ");

/**
 * Reduce a project's document without broker channels to what formats 3 and 4 both say about the same project. Apply it
 * to both sides of a comparison, because format 4 also corrected some of what format 3 said.
 */
export function inThirdFormat(document: JsonObject): JsonObject {
  const sent = messageKeysOf(document, "send");
  const keyed = mapComponents(withOnePlainForm(document, sent), "messages", (message, key) =>
    message[INSTANCE_KEYS] === undefined || sent.has(key)
      ? message
      : withRequiredKeys(document, message),
  );
  return { ...keyed, channels: mapObjects(keyed.channels, withFormerEndpoints) };
}

/** Format 3 had one plain form per message, with the headers of all mappings. It had one for a reply too, which could not work. */
function withOnePlainForm(document: JsonObject, sent: ReadonlySet<string>): JsonObject {
  const all = componentsOf(document, "messages");
  const plain = Object.keys(all).filter((key) => partOf(all[key])[PLAIN_JSON_OF] !== undefined);
  const isReply = (key: string) =>
    !sent.has(key) &&
    Object.values(all)
      .map((one) => partOf(one))
      .some(({ name, payload }) => name === partOf(all[key]).name && needsRequestId(payload));
  const groups = groupBy(
    plain.filter((key) => !isReply(key)),
    (key) => key.replace(/-\d+$/, ""),
  );
  const merged = Object.fromEntries(
    [...groups.values()].map((keys) => [
      keys.toSorted()[0],
      mergeForms(keys.toSorted().map((key) => partOf(all[key]))),
    ]),
  );
  const dropped = plain.filter((key) => !Object.hasOwn(merged, key));
  const isKept = (link: JsonValue) => !dropped.includes(keyOfReference(link));
  return {
    ...document,
    channels: mapObjects(document.channels, (channel) => ({
      ...channel,
      messages: without(partOf(channel.messages), dropped),
    })),
    operations: mapObjects(document.operations, (one) =>
      Array.isArray(one.messages) ? { ...one, messages: one.messages.filter(isKept) } : one,
    ),
    components: {
      ...partOf(document.components),
      messages: { ...without(all, dropped), ...merged },
    },
  };
}

function mergeForms([first = {}, ...others]: readonly JsonObject[]): JsonObject {
  const names = [first, ...others].flatMap(({ headers }) =>
    Object.keys(partOf(partOf(headers).properties)),
  );
  return {
    ...without(first, ["summary", "description", "bindings", ATTRIBUTES, INSTANCE_KEYS]),
    headers: { properties: Object.fromEntries(names.map((name) => [name, {}])) },
    payload: dataOf(first),
  };
}

function withFormerEndpoints(channel: JsonObject): JsonObject {
  const bindings = Object.entries(partOf(channel.bindings)).flatMap(([protocol, given]) => {
    const binding = partOf(given);
    if (binding["x-endpoints"] === undefined) return [[protocol, given]];
    const endpoints = listOf(binding["x-endpoints"])
      .map((one) => partOf(one))
      .filter(({ feed }) => feed === undefined)
      .map((one) => {
        const isToExchange = one.action === "send" && one.exchange !== undefined;
        const addresses = listOf(one.addresses).map((address) =>
          String(address).slice(String(one.clientPrefix ?? "").length),
        );
        return without(
          { ...one, addresses },
          isToExchange ? [...ADDED_FIELDS, "vhost"] : ADDED_FIELDS,
        );
      });
    // An intake's virtual host is still compared, in its endpoint.
    const exchange = binding.exchange && { exchange: without(partOf(binding.exchange), ["vhost"]) };
    const former = { ...binding, ...partOf(exchange), "x-endpoints": endpoints };
    return endpoints.length === 0 ? [] : [[protocol, former]];
  });
  return { ...channel, bindings: Object.fromEntries(bindings) };
}

/** Whether a document describes a feed. Format 3 did not, and so put a declared Redis server on every topic. */
export function hasFeeds(document: JsonObject): boolean {
  return Object.values(partOf(document.channels))
    .flatMap((channel) => listOf(partOf(partOf(partOf(channel).bindings).redis)["x-endpoints"]))
    .some((endpoint) => partOf(endpoint).feed !== undefined);
}
