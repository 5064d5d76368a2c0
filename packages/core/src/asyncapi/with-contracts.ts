import type { Chart } from "../charts/chart.ts";
import type { JsonObject } from "../kernel/json.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import type { InboundRoute } from "./asyncapi-options.ts";
import { INSTANCE_KEYS, REPLY } from "./extensions.ts";
import {
  dataOf,
  mapComponents,
  messageKeysOf,
  needsRequestId,
  withData,
  withRequirements,
} from "./generated-messages.ts";
import { describeKey, locationOf, type MessageKey, withRequiredKeys } from "./instance-keys.ts";
import { sagaEventData } from "./saga-event-data.ts";
import { withTitles } from "./schema-titles.ts";

/** A route, with what selects its instance. */
export interface KeyedRoute extends InboundRoute {
  readonly keyFrom: string | undefined;
  readonly topicKeyFrom: string | undefined;
  readonly starts: boolean;
}

/** A machine of a document. */
export interface ContractMachine {
  /** The current version first. */
  readonly charts: readonly [Chart, ...Chart[]];
  readonly routes: readonly KeyedRoute[];
}

const COPIED = ["subject", "requestid"];
const COPY = "'subject' and 'requestid' from the command";
const NOTHING_TO_UNDO = "If the request never took effect or is already undone, report success.";
const FAILURE_RULE =
  "Send it only if the command had no effect. Its data may have a 'message' and a 'code'.";
const REQUEST_ID = {
  description: "The same in a command and its replies.",
  location: locationOf("requestid"),
};

/**
 * Add what a partner needs beyond a chart's own document: instance keys, the ids that a reply copies, the data of a
 * saga's events, and titles.
 */
export function withContracts(
  document: JsonObject,
  machines: readonly ContractMachine[],
): JsonObject {
  const [sent, received] = [messageKeysOf(document, "send"), messageKeysOf(document, "receive")];
  const charts = machines.flatMap((machine) => machine.charts);
  const sagaData = new Map(charts.toReversed().flatMap((chart) => [...sagaEventData(chart)]));
  const described = mapComponents(document, "messages", (given, key) => {
    const type = String(given.name);
    const isSent = sent.has(key);
    const keys = received.has(key) ? keysOf(machines, type) : [];
    const hasRequestId = needsRequestId(given.payload);
    const replies = isSent && hasRequestId ? repliesOf(machines, type) : [];
    const request = charts.flatMap(requestsOf).find(({ command }) => command === type);
    const service = request?.service ?? "";
    const sentences = [
      ...(replies.length > 0 ? [`A reply must copy ${COPY}.`] : []),
      ...(isSent && request?.isCompensation ? [NOTHING_TO_UNDO] : []),
      ...(hasRequestId && !isSent ? [`Copy ${COPY}.`] : []),
      ...(isFailureReply(machines, type) ? [FAILURE_RULE] : []),
      ...keys.map(describeKey),
    ];
    const message = {
      ...given,
      ...(sentences.length > 0 && { description: [...new Set(sentences)].join(" ") }),
      ...(hasRequestId && { correlationId: REQUEST_ID }),
      ...(replies.length > 0 && { [REPLY]: { service, types: replies, copy: COPIED } }),
      ...(keys.length > 0 && { [INSTANCE_KEYS]: keys }),
    };
    if (!isSent) return withRequiredKeys(document, message);
    // The payload is the producer's promise, so its consumers' keys are not added to it.
    const data = dataOf(message).$ref === undefined ? sagaData.get(type) : undefined;
    const typed = data === undefined ? message : withData(document, message, data);
    return withRequirements(typed, [{ type: "object", required: ["subject"] }]);
  });
  return withTitles(described);
}

function keysOf(machines: readonly ContractMachine[], type: string): MessageKey[] {
  return machines.flatMap(({ charts: [{ id }], routes }) =>
    routes
      .filter((route) => route.type === type)
      .map(({ topic, keyFrom, topicKeyFrom, starts }) => ({
        machine: id,
        topic,
        location: locationOf(keyFrom ?? topicKeyFrom ?? "subject"),
        ...(keyFrom === undefined &&
          topicKeyFrom !== undefined && { fallback: locationOf("subject") }),
        starts,
      })),
  );
}

/** The types under which the replies to a command arrive. A reply without a route keeps its own name. */
function repliesOf(machines: readonly ContractMachine[], command: string): string[] {
  const types = machines.flatMap(({ charts, routes }) => {
    const requests = charts.flatMap(requestsOf).filter((one) => one.command === command);
    return replyTypesOf(requests).flatMap((event) => {
      const routed = routes.filter((route) => route.event === event).map(({ type }) => type);
      return routed.length > 0 ? routed : [event];
    });
  });
  return [...new Set(types)];
}

function isFailureReply(machines: readonly ContractMachine[], type: string): boolean {
  return machines.some(({ charts, routes }) => {
    const failures = charts.flatMap(requestsOf).map(({ failure }) => failure);
    return routes.some((route) => route.type === type && failures.includes(route.event));
  });
}
