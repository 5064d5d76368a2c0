import { SagascopeError } from "../kernel/errors.ts";

/** A message exceeded its delivery limit without being settled, because it crashed the consumers that handled it. */
export class DeliveriesSpentError extends SagascopeError {
  readonly code = "DELIVERIES_SPENT";
  readonly fault = "message";

  constructor(deliveries: number, deliveriesMax: number) {
    super(`message: delivered ${deliveries} times, the limit is ${deliveriesMax}`);
  }
}

/** A store cannot read a row as a message. */
export class RowUnreadableError extends SagascopeError {
  readonly code = "ROW_UNREADABLE";
  readonly fault = "message";

  constructor(defect: string) {
    super(`message: ${defect}`);
  }
}

/** Throw this from a queue's handler or a table relay's `publish` to dead-letter a message without a retry, unless `onPoison` is `block`. */
export class MessageRejectedError extends SagascopeError {
  readonly code = "MESSAGE_REJECTED";
  readonly fault = "message";

  constructor(problem: string, options?: ErrorOptions) {
    super(`message: ${problem}`, options);
  }
}

/** A handler nacked a message without giving an error. */
export class MessageHandedBackError extends SagascopeError {
  readonly code = "MESSAGE_HANDED_BACK";
  readonly fault = "message";

  constructor() {
    super("message: released by its handler");
  }
}

/** An outbox table does not support the operation; the message names the alternative. */
export class NotAQueueOperationError extends SagascopeError {
  readonly code = "NOT_A_QUEUE_OPERATION";
  readonly fault = "caller";

  constructor(operation: string, instead: string) {
    super(`${operation} is not supported by an outbox table: ${instead}`);
  }
}
