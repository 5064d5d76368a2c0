import { defineProject } from "sagascope";
import { booking, bookingSchema } from "./sagas/booking.js";

export default defineProject({
  name: "hotel",
  machines: [booking],
  // The saga publishes its progress to "events", which has no consumer yet.
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [{ topic: "commands", type: "booking.requested", machine: "booking", validate: true }],
  schemas: { "booking.requested": bookingSchema },
});
