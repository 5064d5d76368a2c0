import { expect, it } from "vitest";
import { sqsAddressOf } from "./sqs-address.ts";

const account = "111122223333";

it.each([
  ["orders.fifo", {}],
  [`arn:aws:sqs:eu-west-1:${account}:orders.fifo`, { account, region: "eu-west-1" }],
  [`arn:aws-us-gov:sqs:us-gov-west-1:${account}:orders.fifo`, { account, region: "us-gov-west-1" }],
  [`https://sqs.eu-west-1.amazonaws.com/${account}/orders.fifo`, { account, region: "eu-west-1" }],
  [
    `https://eu-west-1.queue.amazonaws.com/${account}/orders.fifo/`,
    { account, region: "eu-west-1" },
  ],
  [
    `https://vpce-1a.sqs.eu-west-1.vpce.amazonaws.com/${account}/orders.fifo`,
    { account, region: "eu-west-1" },
  ],
  [`http://127.0.0.1:9324/${account}/orders.fifo`, { account }],
  ["http://127.0.0.1:9324/queue/orders.fifo", {}],
])("sqsAddressOf reads the queue's name, account and region from %s", (queue, expected) => {
  expect(sqsAddressOf(queue)).toEqual({ name: "orders.fifo", ...expected });
});
