import { type MachineDefinition, type ServiceCall, sagaBuilder } from "sagascope";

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

const saga = sagaBuilder("booking", { startEvent: "booking.requested" })
  .step("reserve", { invoke: "reserveRoom", compensate: "releaseRoom" })
  .step("charge", { invoke: "chargeCard" });

// A service runs at least once. Pass `idempotencyKey` to the system that it calls.
export const services = {
  async reserveRoom({ context, idempotencyKey }: ServiceCall) {
    const { room } = context.input as Booking;
    return { room, reservation: idempotencyKey };
  },
  async releaseRoom({ subject }: ServiceCall) {
    console.log(`released the room of ${subject}`);
  },
  async chargeCard({ context }: ServiceCall) {
    const { amount, currency } = context.input as Booking;
    if (amount > 1000) throw new Error("card declined");
    return { charged: `${amount} ${currency}` };
  },
};

export const booking: MachineDefinition = {
  chart: saga.build(),
  logic: { ...saga.logic(), services },
  // These attempts share one idempotency key.
  services: { chargeCard: { attemptsMax: 3, backoffMs: 500 } },
};
