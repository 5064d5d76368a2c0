import { defineSaga, NonRetryableError } from "sagascope";
import { z } from "zod";

const input = z.object({
  room: z.string(),
  amount: z.number().positive(),
  currency: z.enum(["EUR", "USD"]),
});

// Each function runs at least once, so pass `idempotencyKey` to the system that it calls.
export const booking = defineSaga("booking", { input })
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
