import type { HeaderValue, RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { type Failure, MARKER_HEADER, unrecordedError } from "../dead-letter-queue.ts";
import { FRAMEWORK_FAILURE_HEADERS, frameworkFailure } from "../framework-failure.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textOf, withMarker } from "../raw-headers.ts";

/**
 * Matches the attributes that Lambda, SNS, EventBridge and EventBridge Scheduler add to a message that they send to a
 * dead-letter queue.
 */
const SERVICE_FAILURE_ATTRIBUTES =
  /^(RequestID|Error(Code|Message)|ERROR_(CODE|MESSAGE)|(RULE|TARGET|SCHEDULE)_ARN|RETRY_ATTEMPTS|EXHAUSTED_RETRY_CONDITION)$/;

/** The start of the data type of a put-back's marker, which the message's origin follows. */
const ORIGIN_TYPE = "String.origin.";

/** The queue whose redrive policy moved a message, as SQS recorded it, or as a put-back kept it. */
export function recordedSource({ properties, rawHeaders }: RawMessage): string | undefined {
  const [, marker] = rawHeaders.find(([name]) => name === MARKER_HEADER) ?? [];
  const type = textOf(valueAt(marker, "/type"));
  const kept = type?.startsWith(ORIGIN_TYPE) ? type.slice(ORIGIN_TYPE.length) : undefined;
  return textOf(properties.DeadLetterQueueSourceArn)?.split(":").at(-1) ?? kept;
}

/**
 * The marker of a message that is put back. A sender cannot set `DeadLetterQueueSourceArn`, so the marker's custom data
 * type keeps the origin, which needs no further attribute.
 */
export function putBackMarker(message: RawMessage, value: string): HeaderValue {
  const origin = recordedSource(message);
  return { type: origin === undefined ? "String" : `${ORIGIN_TYPE}${origin}`, value };
}

/**
 * Why and where a message failed.
 *
 * @param onlySource - assumed as the origin if the message records no failure
 */
export function sqsFailure(message: RawMessage, queue: string, onlySource?: string): Failure {
  return recordedFailure(message, queue) ?? { origin: onlySource, error: unrecordedError(queue) };
}

/** The failure that SQS, a framework or an AWS service recorded in a message. */
export function recordedFailure(message: RawMessage, queue: string): Failure | undefined {
  const origin = recordedSource(message);
  if (origin === undefined)
    return (
      frameworkFailure({ ...message, headers: attributesOf(message) }, queue) ??
      serviceFailure(message)
    );
  return {
    origin,
    error: { name: "MaxReceiveCount", message: `reached the maxReceiveCount of ${origin}` },
  };
}

/** The message without the attributes that describe its failure, which would be read as those of its next failure. */
export function withoutFailure(message: RawMessage): RawMessage {
  const removed = serviceFailure(message) && SERVICE_FAILURE_ATTRIBUTES;
  return withMarker(withMarker(message, undefined, removed), undefined, FRAMEWORK_FAILURE_HEADERS);
}

/** The text attributes, read from `rawHeaders`, since only those remain after an operator edits the headers. */
function attributesOf({ rawHeaders }: RawMessage): Readonly<Record<string, string>> {
  const entries = rawHeaders.flatMap(([name, attribute]) => {
    const text = textOf(valueAt(attribute, "/value"));
    return text === undefined ? [] : [[name, text] as const];
  });
  return Object.fromEntries(entries);
}

/**
 * The failure of a message that an AWS service sent directly to the dead-letter queue. It has no origin, because the
 * message was never in a source queue.
 */
function serviceFailure(message: RawMessage): Failure | undefined {
  if (recordedSource(message) !== undefined) return undefined;
  const headers = attributesOf(message);
  const json = bodyJson(message.body);
  const field = (pointer: string) => textOf(valueAt(json, pointer));
  const errorOf = (name: string, text: string | undefined) => ({
    name,
    message: text ?? "no message recorded",
  });
  if ((headers.RULE_ARN ?? headers.SCHEDULE_ARN) !== undefined) {
    const retries = countOf(headers.RETRY_ATTEMPTS);
    return {
      error: errorOf(headers.ERROR_CODE ?? "DeliveryFailed", headers.ERROR_MESSAGE),
      attempts: retries === undefined ? undefined : retries + 1,
      type: field("/detail-type"),
    };
  }
  if (headers.RequestID !== undefined && (headers.ErrorCode ?? headers.ErrorMessage) !== undefined)
    return {
      // Do not use a numeric code as the error's name: Lambda's code is an HTTP status, and is 200 if the function
      // itself failed.
      error: errorOf(
        headers.ErrorCode?.replace(/^\d+$/, "") || "InvocationFailed",
        headers.ErrorMessage,
      ),
      correlationId: headers.RequestID,
    };
  const condition = lambdaConditionOf(json);
  if (condition !== undefined)
    return {
      error: errorOf(
        field("/responsePayload/errorType") ?? condition,
        field("/responsePayload/errorMessage"),
      ),
      attempts: countOf(field("/requestContext/approximateInvokeCount")),
      correlationId: field("/requestContext/requestId"),
    };
  const topic = field("/Type") === "Notification" ? field("/TopicArn") : undefined;
  return topic === undefined
    ? undefined
    : {
        error: errorOf(
          "DeliveryFailed",
          `SNS could not deliver it from ${topic.split(":").at(-1)}`,
        ),
      };
}

/** Why an invocation failed, if this is the record that Lambda sends to an on-failure destination. */
function lambdaConditionOf(json: unknown): string | undefined {
  const field = (name: string) => textOf(valueAt(json, `/requestContext/${name}`));
  return field("functionArn") && field("condition");
}

/** Refuse to replay Lambda's record, unless it is itself the message on which a queue's consumer failed. */
export function refusalOfRecord(message: RawMessage, queue: string): string | undefined {
  if (lambdaConditionOf(bodyJson(message.body)) === undefined) return undefined;
  if (recordedFailure(message, queue)?.origin !== undefined) return undefined;
  return "this is Lambda's record of a failed invocation, and not the event: invoke the function with the record's requestPayload or batch, and resolve the dead letter";
}

/**
 * Whether a queue's access policy lets SNS or EventBridge send to it. The policy is the only evidence, because a raw
 * SNS message does not show where it came from.
 */
export function admitsServices(policy = ""): boolean {
  return /"(sns|events)\.amazonaws\.com|"arn:[\w-]+:(sns|events):/.test(policy);
}
