import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { escapePointerName } from "../kernel/json-pointer.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { ATTRIBUTES, PLAIN_JSON_OF } from "./extensions.ts";
import { needsRequestId } from "./generated-messages.ts";

/** Where a message holds an attribute of its event. There is no location if the application computes it. */
export type Attribute = {
  readonly location?: string;
  /** Put before the value. */
  readonly prefix?: string;
  /** Used if the message has no value. */
  readonly default?: string;
};

export type Attributes = Readonly<Record<string, Attribute>>;

/** Matches the words in which an endpoint's `attributes` name a place. */
const PLACE = /^(body|header|property) (.*)$/s;

/** Whether this form of a message is the one that an endpoint carries. */
export function isFormAt(endpoint: BrokerEndpoint, message: JsonObject): boolean {
  if (message[PLAIN_JSON_OF] === undefined) return !isPlainAt(endpoint, message.payload);
  const isSame = canonicalJson(message[ATTRIBUTES] ?? {}) === canonicalJson(attributesOf(endpoint));
  return endpoint.contentType !== undefined && isSame;
}

/** A reply stays a CloudEvent, which every intake accepts, because a mapping has no place for its `requestid`. */
export function isPlainAt({ contentType, action }: BrokerEndpoint, payload: JsonValue | undefined) {
  return contentType !== undefined && !(action === "receive" && needsRequestId(payload));
}

/** The attributes that an endpoint's mapping reads or writes. */
export function attributesOf({
  attributes = {},
  subjectPrefix,
  defaultType,
}: BrokerEndpoint): Attributes {
  const entries = Object.entries(attributes).map(([name, words]): [string, Attribute] => {
    const [, source, field = ""] = PLACE.exec(words) ?? [];
    const location =
      source === "body"
        ? `$message.payload#${field}`
        : `$message.${source}#/${escapePointerName(field)}`;
    return [
      name,
      {
        ...(source !== undefined && { location }),
        ...(name === "subject" && subjectPrefix !== undefined && { prefix: subjectPrefix }),
        ...(name === "type" && defaultType !== undefined && { default: defaultType }),
      },
    ];
  });
  return Object.fromEntries(entries);
}
