import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { serversOfEndpoint } from "./bindings.ts";
import { withBrokerChannels } from "./broker-channels.ts";
import { movedSchema } from "./declared-schemas.ts";
import { formatOf } from "./document-format.ts";
import { reference } from "./document-objects.ts";
import type { DocumentKind } from "./document-record.ts";
import { ACCEPTS, DECLARED_BY, PLAIN_JSON_OF, SAGA_EVENT_OF } from "./extensions.ts";
import {
  componentsOf,
  dataOf,
  keyOfReference,
  mapComponents,
  messageKeysOf,
  ownPartOf,
  withData,
} from "./generated-messages.ts";
import { GENERATED } from "./generated-servers.ts";
import { messageKeysIn, withRequiredKeys } from "./instance-keys.ts";
import { sanitiseKey, unusedName } from "./message-keys.ts";
import { type OutlineMessage, outlineOf } from "./outline.ts";
import { without } from "./with-traits.ts";

/** The current document of a whole project. */
export interface ProjectDocument {
  readonly name: string;
  readonly document: JsonObject;
}

interface ListedDocument extends ProjectDocument {
  readonly kind: DocumentKind;
  readonly project: string | null;
}

/**
 * Complete a project's document with what only others know: the schemas that the producers of its received messages
 * declare, and the intakes and relays that other projects run on its topics. This is done when a document is read,
 * because projects are deployed separately.
 *
 * @param systems - every registered project, including the document's own
 */
export function withOtherProjects(
  document: JsonObject,
  project: string | null,
  systems: readonly ProjectDocument[],
): JsonObject {
  if (formatOf(document) < 3) return document;
  // In earlier formats, a producer's message may have its consumer's schema.
  const producers = systems.filter((system) => formatOf(system.document) >= 3);
  return systems
    .filter(({ name }) => name !== project)
    .reduce(withEndpointsOf, withProducerSchemas(document, producers));
}

/** The document with its own schemas again. A producer's change is no change of its consumers' contracts. */
export function withoutProducerSchemas(document: JsonObject): JsonObject {
  const borrowed = Object.values(componentsOf(document, "messages"))
    .map((message) => partOf(message))
    .filter((message) => message[DECLARED_BY] !== undefined);
  if (borrowed.length === 0) return document;
  const restored = mapComponents(document, "messages", (message) =>
    borrowed.includes(message)
      ? withSchema(document, without(message, [ACCEPTS, DECLARED_BY]), partOf(message[ACCEPTS]))
      : message,
  );
  const keys = borrowed.map((message) => keyOfReference(dataOf(message)));
  return withSchemas(restored, without(componentsOf(document, "schemas"), keys));
}

function withProducerSchemas(document: JsonObject, systems: readonly ProjectDocument[]) {
  const sent = messageKeysOf(document, "send");
  const schemas = { ...componentsOf(document, "schemas") };
  const described = mapComponents(document, "messages", (message, key) => {
    const isOwn = sent.has(key) || message[PLAIN_JSON_OF] !== undefined;
    const topics = isOwn ? [] : messageKeysIn(message).map(({ topic }) => topic);
    const found = findProducer(systems, String(message.name), topics);
    const own = dataOf(message);
    if (found === undefined || !saysMore(found.data, own)) return message;
    if (isSameDeclaration(found.system.document, found.data, document, own)) return message;
    const data = copiedSchema(found.system, found.data, schemas);
    const marked = { ...message, [DECLARED_BY]: found.system.name, [ACCEPTS]: own };
    return withSchema(withSchemas(document, schemas), marked, data);
  });
  return withSchemas(described, schemas);
}

/** Mere field names do not replace a consumer's schema. */
function saysMore(theirs: JsonObject, own: JsonObject): boolean {
  const isTyped = theirs.$ref !== undefined || theirs[SAGA_EVENT_OF] !== undefined;
  return isTyped || (own.$ref === undefined && theirs.properties !== undefined);
}

function isSameDeclaration(one: JsonObject, data: JsonObject, other: JsonObject, own: JsonObject) {
  return JSON.stringify(resolved(one, data)) === JSON.stringify(resolved(other, own));
}

const sentMessages = new WeakMap<JsonObject, readonly OutlineMessage[]>();

function findProducer(
  systems: readonly ProjectDocument[],
  type: string,
  topics: readonly string[],
) {
  for (const system of systems) {
    const sent =
      sentMessages.get(system.document) ??
      outlineOf(system.document).messages.filter(({ direction }) => direction === "sends");
    sentMessages.set(system.document, sent);
    const message = sent.find((one) => one.type === type && topics.includes(`${one.topic}`));
    if (message)
      return { system, data: partOf(partOf(ownPartOf(message.payload).properties).data) };
  }
  return undefined;
}

/** Adds a referenced schema to `schemas`, under a key with its project's name. */
function copiedSchema(
  { name, document }: ProjectDocument,
  data: JsonObject,
  schemas: Record<string, JsonValue>,
): JsonObject {
  if (data.$ref === undefined) return data;
  const from = keyOfReference(data);
  const key = unusedName(sanitiseKey(`${name}.${from}`), Object.keys(schemas));
  schemas[key] = movedSchema(partOf(componentsOf(document, "schemas")[from]), from, key);
  return reference(`components/schemas/${key}`);
}

function withSchema(document: JsonObject, message: JsonObject, data: JsonObject): JsonObject {
  return withRequiredKeys(document, withData(document, message, data));
}

function withSchemas(document: JsonObject, schemas: JsonObject): JsonObject {
  return { ...document, components: { ...partOf(document.components), schemas } };
}

/** Only endpoints that carry CloudEvents are added, because the document has no other form of its messages. */
function withEndpointsOf(document: JsonObject, other: ProjectDocument): JsonObject {
  const topics = Object.values(partOf(document.channels)).map((one) => partOf(one).address);
  return endpointsOf(other.document)
    .filter(
      ({ topic, contentType, encoding }) => topics.includes(topic) && !(contentType ?? encoding),
    )
    .reduce((outer, endpoint) => withEndpoint(outer, endpoint, other), document);
}

/** The other project's server counts as generated even if it is declared, because it is no part of this contract. */
function withEndpoint(
  document: JsonObject,
  endpoint: BrokerEndpoint,
  other: ProjectDocument,
): JsonObject {
  const [name = ""] = serversOfEndpoint(other.document, endpoint);
  const { host = "", protocol = "", variables } = partOf(partOf(other.document.servers)[name]);
  const server = sanitiseKey(`${other.name}-${name}`).replaceAll(".", "-");
  const copy = {
    host,
    protocol,
    ...(variables !== undefined && { variables }),
    [GENERATED]: "broker",
  };
  const servers = { ...partOf(document.servers), [server]: copy };
  const added = withBrokerChannels({ ...document, servers }, [{ ...endpoint, server }]);
  const count = ({ operations }: JsonObject) => Object.keys(partOf(operations)).length;
  return count(added) > count(document) ? added : document;
}

/** The endpoints from which a document's `x-endpoints` were written. */
function endpointsOf(document: JsonObject): BrokerEndpoint[] {
  return Object.values(partOf(document.channels)).flatMap((channel) => {
    const { address: topic, bindings } = partOf(channel);
    return Object.entries(partOf(bindings)).flatMap(([protocol, binding]) =>
      listOf(partOf(binding)["x-endpoints"]).map(
        (entry) => ({ ...partOf(entry), protocol, topic }) as unknown as BrokerEndpoint,
      ),
    );
  });
}

/** A list of current documents, in which each generated one is completed with {@link withOtherProjects}. */
export function completeDocuments<One extends ListedDocument>(all: readonly One[]): One[] {
  const systems = all.filter(({ kind }) => kind === "system");
  return all.map((one) =>
    one.kind === "import"
      ? one
      : { ...one, document: withOtherProjects(one.document, one.project, systems) },
  );
}
