import { defineProject } from "sagascope";
import { booking, bookingSchema } from "./sagas/booking.js";

export default defineProject({
  name: "hotel",
  // The engine attempts the step "charge" up to three times, all with the same idempotency key.
  machines: [{ ...booking, services: { charge: { attemptsMax: 3, backoffMs: 500 } } }],
  routes: [{ topic: "commands", type: "booking.requested", machine: "booking", validate: true }],
  schemas: { "booking.requested": bookingSchema },
});
