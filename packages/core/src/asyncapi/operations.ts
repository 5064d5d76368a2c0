import type { Direction } from "./machine-directions.ts";
import type { Message } from "./message.ts";

/** An AsyncAPI operation: a {@link Direction} that may be restricted to some of its messages. */
export type Operation<Flow extends Direction> = Flow & {
  /** Set on the operation that sends one command of a request step. */
  readonly request?: { readonly command: string; readonly reply: Flow };
};

/**
 * The operations of one machine: one per direction, and one per command that has replies. An AsyncAPI `reply` names a
 * single channel, so a command whose replies arrive on several channels stays in the operation of its direction.
 */
export function operationsOf<Flow extends Direction>(
  directions: readonly Flow[],
): Operation<Flow>[] {
  return directions.flatMap((direction) => {
    const requests = [...direction.messages.values()].flatMap((message) => {
      const reply = replyTo(message, directions);
      if (reply === undefined) return [];
      const request = { command: message.type, reply };
      return { ...only(direction, (one) => one === message), request };
    });
    const rest = only(direction, ({ type }) =>
      requests.every(({ request }) => request.command !== type),
    );
    return [...requests, rest].filter(({ messages }) => messages.size > 0);
  });
}

function replyTo<Flow extends Direction>(
  { replies = [] }: Message,
  directions: readonly Flow[],
): Flow | undefined {
  const [first, ...others] = directions
    .filter(({ action }) => action === "receive")
    .map((way) => only(way, ({ replyEvent }) => replies.some((type) => type === replyEvent)))
    .filter(({ messages }) => messages.size > 0);
  return others.length === 0 ? first : undefined;
}

function only<Flow extends Direction>(
  direction: Flow,
  isKept: (message: Message) => boolean,
): Flow {
  const messages = new Map([...direction.messages].filter(([, message]) => isKept(message)));
  return { ...direction, messages };
}
