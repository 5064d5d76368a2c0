import { type LookupResult, NonRetryableError, PendingError } from "sagascope";
import type { OrderDetails } from "../order-details.ts";
import { acceptedBody, callWorld, type OutsideCall, reasonOf, textIn } from "./call-world.ts";

export type Payment = Pick<OrderDetails, "card" | "total" | "currency">;

/** The card provider's response. It is a type alias, not an interface, so that TypeScript accepts it as JSON. */
export type CaptureAnswer =
  | { readonly approved: true; readonly captureId: string }
  | { readonly approved: false; readonly reason: string };

export class CardDeclinedError extends NonRetryableError {
  override readonly name = "CardDeclinedError";
}

const ACCEPTED = 202;
const DECLINED = 402;
const NOT_FOUND = 404;

/**
 * Capture a payment. A declined card is returned as a result, so that a chart can branch on it.
 *
 * @throws {PendingError} if the customer has yet to confirm the payment
 */
export async function captureCard(call: OutsideCall, payment: Payment): Promise<CaptureAnswer> {
  const reply = await callWorld("card/captures", call, payment);
  if (reply.status === ACCEPTED) throw new PendingError({ action: textIn(reply.body, "action") });
  if (reply.status === DECLINED) return { approved: false, reason: reasonOf(reply) };
  return { approved: true, captureId: textIn(acceptedBody(reply), "captureId") };
}

/**
 * Capture a payment in a saga. A declined card throws a `NonRetryableError`, which fails the step without a retry.
 *
 * @throws {CardDeclinedError} if the card is declined
 */
export async function chargeCard(call: OutsideCall, payment: Payment) {
  const answer = await captureCard(call, payment);
  if (!answer.approved) throw new CardDeclinedError(answer.reason);
  return { captureId: answer.captureId };
}

/** Ask the provider what became of the capture with the call's idempotency key. */
export async function findCapture(call: OutsideCall): Promise<LookupResult<{ captureId: string }>> {
  const reply = await callWorld("card/capture-searches", call, {});
  if (reply.status === NOT_FOUND) return { found: "nothing" };
  if (reply.status === ACCEPTED) return { found: "pending" };
  if (reply.status === DECLINED) return { found: "refused" };
  return { found: "applied", result: { captureId: textIn(acceptedBody(reply), "captureId") } };
}

/** Refund whatever was captured for this order. Also succeeds if nothing was captured. */
export async function refundCard(call: OutsideCall, payment: Payment) {
  const reply = await callWorld("card/refunds", call, payment);
  return { refundId: textIn(acceptedBody(reply), "refundId") };
}

/** Ask for a payment's fraud risk, which changes nothing at the provider. */
export async function screenCard(call: OutsideCall, payment: Payment): Promise<{ risk: string }> {
  const reply = await callWorld("card/screenings", call, payment);
  return { risk: textIn(acceptedBody(reply), "risk") };
}
