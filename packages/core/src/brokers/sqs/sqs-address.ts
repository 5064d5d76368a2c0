/** A queue. Its account and region are the client's, unless they are given. */
export interface SqsAddress {
  readonly name: string;
  readonly account?: string | undefined;
  readonly region?: string | undefined;
}

const ARN = /^arn:[\w-]+:sqs:([\w-]+):(\d+):([\w.-]+)$/;
/** Matches the region in `sqs.<region>.…`, `vpce-….sqs.<region>.…` and the older `<region>.queue.…`. */
const HOST_REGION =
  /(?:^|\.)sqs(?:-fips)?\.([a-z]+(?:-[a-z]+)+-\d+)\.|^([a-z]+(?:-[a-z]+)+-\d+)\.queue\./;

/**
 * Parse a queue's name, URL or ARN. A URL's host is never contacted, because a failed message can name its own
 * destination.
 */
export function sqsAddressOf(queue: string): SqsAddress {
  const [, region, account, name] = ARN.exec(queue) ?? [];
  if (name !== undefined) return { name, account, region };
  if (!/^https?:\/\//.test(queue) || !URL.canParse(queue)) return { name: queue };
  const { hostname, pathname } = new URL(queue);
  const path = /(?:\/(\d+))?\/([\w.-]+)\/?$/.exec(pathname);
  const host = HOST_REGION.exec(hostname);
  return { name: path?.[2] ?? queue, account: path?.[1], region: host?.[1] ?? host?.[2] };
}
