/** The words that stand for one word, and for several, in a protocol's subscriptions. */
const WILDCARDS: Readonly<Record<string, { readonly many: string; readonly wordsMin: number }>> = {
  amqp: { many: "#", wordsMin: 0 },
  nats: { many: ">", wordsMin: 1 },
};

/** Whether a RabbitMQ binding key or a NATS subject has a wildcard. Other protocols have none. */
export function hasWildcard(protocol: string, pattern: string): boolean {
  const { many } = WILDCARDS[protocol] ?? {};
  return many !== undefined && pattern.split(".").some((word) => word === "*" || word === many);
}

/** Whether a subscription to `pattern` receives what is sent to `address`. */
export function matchesAddress(protocol: string, pattern: string, address: string): boolean {
  const wildcards = WILDCARDS[protocol];
  if (wildcards === undefined) return pattern === address;
  const words = address.split(".");
  // Whether the pattern so far can end before each word. Unlike a regular expression, this never backtracks.
  let ends = [true, ...words.map(() => false)];
  for (const wanted of pattern.split(".")) {
    const before = ends;
    const first = before.indexOf(true);
    if (first < 0) return false;
    ends = before.map((_, at) =>
      wanted === wildcards.many
        ? at >= first + wildcards.wordsMin
        : before[at - 1] === true && (wanted === "*" || wanted === words[at - 1]),
    );
  }
  return ends.at(-1) === true;
}

/** The message property that holds the address to which a message was sent, by protocol. */
const ADDRESS_PROPERTIES: Readonly<Record<string, string>> = {
  amqp: "routingKey",
  kafka: "topic",
  nats: "subject",
  redis: "stream",
};

/** Whether a field, in the words of a `JsonForm`, holds the message's address. */
export function isAddressField(protocol: string, field: string | undefined): boolean {
  return field === `property ${ADDRESS_PROPERTIES[protocol]}`;
}
