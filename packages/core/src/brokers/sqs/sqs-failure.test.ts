import { expect, it } from "vitest";
import { admitsServices, sqsFailure } from "./sqs-failure.ts";

function failure(headers: Record<string, string>, body: object = {}, properties = {}) {
  const rawHeaders = Object.entries(headers).map(
    ([name, value]) => [name, { type: "String", value }] as const,
  );
  const message = { body: Buffer.from(JSON.stringify(body)), headers, rawHeaders, properties };
  return sqsFailure(message, "dlq", "emails");
}

const SNS_BODY = { Type: "Notification", TopicArn: "arn:aws:sns:us-east-1:000000000000:orders" };

it.each([
  [
    "Lambda",
    failure({ RequestID: "r-1", ErrorCode: "200", ErrorMessage: "corrupt" }),
    { error: { name: "InvocationFailed", message: "corrupt" }, correlationId: "r-1" },
  ],
  [
    "a Lambda on-failure destination",
    failure(
      {},
      {
        requestContext: {
          functionArn: "arn",
          condition: "RetriesExhausted",
          approximateInvokeCount: 3,
        },
        responsePayload: { errorType: "TypeError", errorMessage: "no price" },
      },
    ),
    { error: { name: "TypeError", message: "no price" }, attempts: 3 },
  ],
  [
    "EventBridge",
    failure(
      { RULE_ARN: "arn", ERROR_CODE: "THROTTLING", ERROR_MESSAGE: "slow", RETRY_ATTEMPTS: "2" },
      { "detail-type": "refund" },
    ),
    { error: { name: "THROTTLING", message: "slow" }, attempts: 3, type: "refund" },
  ],
  [
    "EventBridge Scheduler",
    failure({ SCHEDULE_ARN: "arn", ERROR_CODE: "AccessDenied", ERROR_MESSAGE: "denied" }),
    { error: { name: "AccessDenied", message: "denied" } },
  ],
  [
    "SNS",
    failure({}, SNS_BODY),
    { error: { name: "DeliveryFailed", message: "SNS could not deliver it from orders" } },
  ],
])(
  "sqsFailure reads the error from a message dead-lettered by %s, and reports no origin queue",
  (_, found, expected) => {
    expect(found).toEqual(expected);
  },
);

it("sqsFailure reports the source queue as the origin of an SNS notification that was dead-lettered from that queue", () => {
  const properties = { DeadLetterQueueSourceArn: "arn:aws:sqs:us-east-1:000000000000:billing" };
  expect(failure({}, SNS_BODY, properties).origin).toBe("billing");
});

it("sqsFailure assumes that a message came from the dead-letter queue's only source queue if nothing indicates another origin", () => {
  expect(failure({ RequestID: "r-1" }).origin).toBe("emails");
});

it.each([
  [undefined, false],
  ['{"Principal":{"AWS":"arn:aws:iam::000000000000:root"}}', false],
  ['{"Principal":{"Service":"events.amazonaws.com"}}', true],
  ['{"Condition":{"ArnEquals":{"aws:SourceArn":"arn:aws-cn:sns:cn-north-1:0:orders"}}}', true],
])(
  "admitsServices reports whether the queue policy %s lets SNS or EventBridge send messages: %s",
  (policy, expected) => {
    expect(admitsServices(policy)).toBe(expected);
  },
);

it.each([
  ["orders_error.fifo", {}, "orders.fifo"],
  [
    "faults",
    { "MT-Fault-InputAddress": "amazonsqs://us-east-1/shop/orders?durable=true" },
    "orders",
  ],
])("sqsFailure finds the origin of a MassTransit fault in %s with %j", (queue, more, origin) => {
  const rawHeaders = Object.entries({ "MT-Reason": "fault", ...more }).map(
    ([name, value]) => [name, { type: "String", value }] as const,
  );
  const message = { body: Buffer.from("{}"), headers: {}, rawHeaders, properties: {} };
  expect(sqsFailure(message, queue, "emails").origin).toBe(origin);
});
