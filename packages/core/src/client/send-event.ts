import { replaceEnvelope } from "../envelope/create-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { CANCEL_EVENT, isCancelOrUndo, UNDO_EVENT } from "../envelope/event-names.ts";
import { newId } from "../kernel/ids.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import { ANSWER_ID_EXTENSION } from "../ports/stored-answer.ts";
import type { SendOptions, SendResult } from "./client.ts";
import type { ClientStore, Settling } from "./client-store.ts";
import { EventRefusedError } from "./errors.ts";
import { DEFAULT_CANCEL_WAIT_MS } from "./requests.ts";
import type { InTurn } from "./start-instance.ts";

/** The option key under which the console passes a {@link ServedRequest}. See `REQUEST_TRACE` for why it uses `Symbol.for`. */
export const SERVED_REQUEST: unique symbol = Symbol.for("sagascope.servedRequest");

/** The HTTP request for which a console sends an event. */
export interface ServedRequest {
  /** Aborts when the HTTP caller disconnects, so that a refusal which the caller never receives leaves its dead letter open. */
  readonly signal: AbortSignal;
  /** Runs `publish` in a transaction of the console's, which commits before the wait begins. */
  readonly inTransaction:
    | ((publish: (transaction: object) => Promise<void>) => Promise<void>)
    | undefined;
}

interface ServedOptions extends SendOptions {
  readonly [SERVED_REQUEST]?: ServedRequest;
}

interface Sender {
  readonly store: ClientStore;
  readonly settling: Pick<Settling, "waitForAnswer">;
  readonly inTurn: InTurn;
}

/** See `Client.send`, `Client.cancel` and `Client.undo`. */
export async function sendEvent(
  { store, settling, inTurn }: Sender,
  key: InstanceKey,
  envelope: Envelope,
  options: ServedOptions = {},
): Promise<SendResult> {
  const isCancellation = envelope.type === CANCEL_EVENT;
  const { transaction, [SERVED_REQUEST]: served } = options;
  const { waitMs = isCancelOrUndo(envelope.type) ? DEFAULT_CANCEL_WAIT_MS : 0 } = options;
  const publish = (sent: Envelope): Promise<void> =>
    served?.inTransaction?.((own) => store.publish(key.machineId, sent, own)) ??
    store.publish(key.machineId, sent, transaction);

  // This refusal needs no worker. The cancellation is not stored, so it leaves no dead letter and cannot run later.
  const isTooLate = async () => isCancellation && store.isCompletedSaga(key, transaction);
  if (await inTurn(key, transaction, isTooLate))
    throw refusalOf(key, envelope, { reason: "too_late", message: "the saga has completed" });

  // No worker sees the event before the caller's transaction commits.
  if (waitMs === 0 || transaction !== undefined) {
    await publish(envelope);
    return { status: "pending" };
  }

  const answerId = newId();
  const extensions = { ...envelope.extensions, [ANSWER_ID_EXTENSION]: answerId };
  await publish(replaceEnvelope(envelope, { extensions }));
  const answer = await settling.waitForAnswer({ key, answerId }, waitMs, served?.signal);
  if (answer?.status !== "refused") return { status: answer?.status ?? "pending" };
  // The refusal holds even if its dead letter cannot be resolved, which then stays open for an operator.
  if (answer.letter) await store.resolveRefusal(key, answer.letter).catch(() => undefined);
  throw refusalOf(key, envelope, answer);
}

function refusalOf(
  { machineId }: InstanceKey,
  { type }: Envelope,
  { reason, message }: Pick<EventRefusedError, "reason" | "message">,
): EventRefusedError {
  const refused =
    type === CANCEL_EVENT
      ? "the cancellation"
      : type === UNDO_EVENT
        ? "the undo"
        : `the event '${type}'`;
  return new EventRefusedError(`machine '${machineId}' refused ${refused}: ${message}`, reason);
}
