import type { Chart } from "../charts/chart.ts";
import type { PublicationSpec } from "../charts/publications.ts";
import { CANCEL_EVENT, UNDO_EVENT } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { type ChartRequest, replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { sagaModelOf } from "../sagas/saga-model.ts";
import { stepEventType } from "../sagas/saga-names.ts";
import type { InboundRoute } from "./asyncapi-options.ts";
import { type DeclaredSchemas, schemaFor } from "./declared-schemas.ts";
import { assignMessageKeys } from "./message-keys.ts";

/** One message of a document. */
export interface Message {
  /** The name from which the message's key is derived. */
  readonly name: string;
  readonly type: string;
  readonly summary: string;
  /** The data's schema, as far as it can be derived from the chart. */
  readonly data: JsonObject;
  /** The data's declared schema, if any. */
  readonly declared?: JsonObject;
  /** The schema that a consumer declares, if the message's producer declares none. */
  readonly accepted?: JsonObject;
  /** For a request's command or reply: its required attributes, with their descriptions. */
  readonly attributes?: Readonly<Record<string, string>>;
  /** For a request's command: whether it carries the attribute `deadline`. */
  readonly hasDeadline?: true;
  /** For a request's command: whether further copies may follow, with the attribute `resent`. */
  readonly canBeResent?: true;
  /** For a request's command: the chart events that are replies to it. */
  readonly replies?: readonly string[];
  /** For a reply: its event name in the chart, which may differ from the routed type. */
  readonly replyEvent?: string;
}

/** Add request details to a message that is a request's command or reply. Any other message is returned unchanged. */
export function withRequest(
  message: Message,
  name: string,
  requests: readonly ChartRequest[],
): Message {
  const sent = requests.find(({ command }) => command === name);
  if (sent !== undefined) {
    const { service, step, success, failure, isCompensation } = sent;
    const replies = [success ?? [], failure ?? []]
      .flat()
      .map((type) => `'${type}'`)
      .join(" or ");
    const purpose = `${isCompensation ? "compensates" : "performs"} step '${step}'`;
    return {
      ...message,
      summary: `Command to ${service}, which ${purpose}${replies === "" ? "" : ` and replies ${replies}`}.`,
      replies: replyTypesOf(requests.filter(({ command }) => command === name)),
      attributes: {
        requestid: "Identifies the request. Apply it once, however often it arrives.",
        ...(isCompensation ? { compensates: "The requestid of the command to undo." } : {}),
      },
    };
  }
  const answered = requests.find(({ success, failure }) => name === success || name === failure);
  if (answered === undefined) return message;
  return {
    ...message,
    summary: `Reply from ${answered.service}: '${answered.command}' ${name === answered.success ? "succeeded" : "failed"}.`,
    replyEvent: name,
    attributes: {
      requestid: "The requestid of the command, whose subject the reply also repeats.",
    },
  };
}

/** Mark the optional attributes of a request step's command. Any other message is returned unchanged. */
export function withRequestAttributes(message: Message, chart: Chart): Message {
  const steps = (sagaModelOf(chart)?.steps ?? []).filter(
    (step) => step.kind === "request" && step.request.command === message.type,
  );
  return {
    ...message,
    ...(steps.some((step) => !step.isAfterPivot) && { hasDeadline: true }),
    ...(steps.some((step) => step.isRetried ?? step.canPause) && { canBeResent: true }),
  };
}

/** The message for a chart event, with the type of its default route. */
export function commandMessage(chart: Chart, event: string, schemas: DeclaredSchemas): Message {
  const requests = requestsOf(chart);
  if (replyTypesOf(requests).includes(event))
    return withRequest(routedMessage({ type: event, event }, schemas), event, requests);
  const type = `xsm.${chart.id}.${event}`;
  return {
    name: event,
    type,
    summary: `Command: send '${event}'.`,
    data: { type: "object" },
    ...schemaFor(schemas, type, event),
  };
}

/** The message that a route delivers, with the route's type. */
export function routedMessage(
  { type, event }: Pick<InboundRoute, "type" | "event">,
  schemas: DeclaredSchemas,
): Message {
  return {
    name: type,
    type,
    summary:
      event === CANCEL_EVENT ? "Asks the instance to cancel." : `Becomes '${event}' in the chart.`,
    data: { type: "object" },
    ...schemaFor(schemas, type, event),
  };
}

/** The message for a chart's publication, with the fields that it names. */
export function publicationMessage(
  { type, event, from, fields }: PublicationSpec,
  schemas: DeclaredSchemas,
): Message {
  const properties = Object.fromEntries((fields ?? []).map((field) => [field, {}]));
  return {
    name: type,
    type,
    summary:
      event === UNDO_EVENT
        ? "Published when a saga that had completed has been undone."
        : event === null
          ? `Published on entering ${from}.`
          : `Published on '${event}' from ${from}.`,
    data: { type: "object", ...(fields === null ? {} : { properties }) },
    ...schemaFor(schemas, type),
  };
}

/** Describe the data of a saga's `<step>.failed`. Any other message is returned unchanged. */
export function withStepFailure(message: Message, chart: Chart): Message {
  const isFailure = sagaModelOf(chart)?.steps.some(
    ({ name }) => message.type === stepEventType(chart.id, name, "failed"),
  );
  if (!isFailure || "properties" in message.data) return message;
  const willRetry = {
    type: "boolean",
    description: "Whether another attempt is scheduled. If false, the failure is final.",
  };
  return { ...message, data: { ...message.data, properties: { willRetry } } };
}

/** Keep only the first item of each type. */
export function firstOfEachType<Typed extends { readonly type: string }>(
  all: readonly Typed[],
): Typed[] {
  const types = new Set<string>();
  return all.filter(({ type }) => !types.has(type) && types.add(type));
}

/** Messages by their keys in a document. */
export function messagesByKey(verb: string, messages: readonly Message[]): Map<string, Message> {
  const keys = assignMessageKeys(messages.map(({ name }) => name));
  return new Map(messages.map((message, at) => [`${verb}.${keys[at]}`, message]));
}
