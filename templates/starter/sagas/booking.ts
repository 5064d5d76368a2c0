import { NonRetryableError, RetryPolicy, sagaBuilder } from "sagascope";

/** The data of the event that starts a booking. */
export type Booking = { room: string; amount: number; currency: string };

/** An event whose data does not match this schema becomes a dead letter. */
export const bookingSchema = {
  type: "object",
  required: ["room", "amount", "currency"],
  properties: {
    room: { type: "string" },
    amount: { type: "number" },
    currency: { enum: ["EUR", "USD"] },
  },
};

// Each function runs at least once, so pass `idempotencyKey` to the system that it calls.
export const booking = sagaBuilder<Booking>("booking", {
  startEvent: "booking.requested",
  // After a TypeError or a similar bug, pause with a dead letter until the code is fixed, instead of compensating.
  pauseOn: "programming-error",
  // A step that fails with an unfamiliar error may have taken effect, and gets a dead letter. Throw NonRetryableError for refusals.
  unrecognizedErrors: "unknown",
  // Without these, each step and each compensation gets one attempt.
  defaults: {
    retry: new RetryPolicy({ maxAttempts: 3, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 5 }),
  },
})
  .step("reserve", {
    invoke: async ({ context, idempotencyKey }) => ({
      room: context.input.room,
      reservation: idempotencyKey,
    }),
    compensate: async ({ context }) => console.log(`released room ${context.input.room}`),
  })
  .step("charge", {
    async invoke({ context }) {
      const { amount, currency } = context.input;
      if (amount > 1000) throw new NonRetryableError("card declined");
      return { charged: `${amount} ${currency}` };
    },
    // Refunds by the charge's idempotency key, not by its result, so it also works if the charge's response was lost.
    compensate: async ({ stepIdempotencyKey }) => console.log(`refunded ${stepIdempotencyKey}`),
  })
  .machine();
