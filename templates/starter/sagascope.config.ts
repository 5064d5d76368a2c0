import { defineProject } from "sagascope";
import { booking } from "./sagas/booking.js";

export default defineProject({ name: "hotel", machines: [booking] });
