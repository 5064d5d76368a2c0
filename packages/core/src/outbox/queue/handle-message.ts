import type { Message } from "../../envelope/messages/message.ts";
import type { Timers } from "../../kernel/clock.ts";
import type { Logger } from "../../kernel/logger.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { withinTime } from "../../kernel/within-time.ts";
import { MessageRejectedError } from "../errors.ts";
import type { Verdict } from "../work/work-run.ts";
import { createSettlement, type MessageSettlement } from "./message-settlement.ts";
import type { QueueSettings } from "./queue-settings.ts";

/** One message dispatched to a handler. */
export interface QueueDelivery<Body> extends MessageSettlement {
  readonly message: Message;
  readonly body: Body;
  /** Aborted when the handler times out or the queue is forced to stop. */
  readonly signal: AbortSignal;
}

/** Processes one message. */
export type MessageHandler<Body> = (delivery: QueueDelivery<Body>) => Promise<unknown> | unknown;

export interface HandleMessageOptions<Body> {
  readonly handler: MessageHandler<Body>;
  readonly settings: Pick<QueueSettings, "ackPolicy" | "handlerTimeoutMs">;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Aborted when the queue stops waiting for its handlers. */
  readonly signal: AbortSignal;
}

/**
 * Call a handler and return its verdict. An explicit ack, nack or reject decides; otherwise `ackPolicy` decides, based
 * on whether the handler returned or threw. Never throws.
 */
export async function handleMessage<Body>(
  message: Message,
  body: Body,
  options: HandleMessageOptions<Body>,
): Promise<Verdict> {
  const { handler, settings, timers, logger, signal: outside } = options;
  const { ackPolicy, handlerTimeoutMs: timeoutMs } = settings;
  const { verdict, ...settlement } = createSettlement();
  try {
    await withinTime({ timeoutMs, timers, signal: outside }, (call) =>
      handler(withSignal(call, { message, body, ...settlement })),
    );
    if (ackPolicy !== "manual") settlement.ack();
  } catch (error) {
    if (outside.aborted && error === outside.reason) return verdict() ?? { kind: "abandoned" };
    if (ackPolicy === "reject_on_error") settlement.reject(error);
    else settlement.nack(error);
  }
  if (verdict() === undefined) {
    const error = new MessageRejectedError("its handler returned without settling it");
    logger.error("a handler returned without settling its message, which is rejected", {
      id: message.id,
      topic: message.topic,
    });
    settlement.reject(error);
  }
  return verdict() ?? { kind: "abandoned" };
}

/**
 * Wrap a handler so that its result is published. The message is complete once publishing succeeds, and retried otherwise.
 *
 * @param publish - not called for `undefined`
 */
export function forwardResult<Body, Result>(
  handler: (delivery: QueueDelivery<Body>) => Promise<Result> | Result,
  publish: (result: Exclude<Result, undefined>) => Promise<unknown> | unknown,
): MessageHandler<Body> {
  return async (delivery) => {
    const result = await handler(delivery);
    if (result !== undefined) await publish(result as Exclude<Result, undefined>);
  };
}
