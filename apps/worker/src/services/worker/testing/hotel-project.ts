// A booking with default settings, for the test of a provider's outage. Each request names the process that makes it.
import { env, pid } from "node:process";
import { defineProject, defineSaga, type ServiceCall } from "@sagascope/core";

type Call = Pick<ServiceCall, "subject" | "idempotencyKey" | "signal">;

async function book({ subject, idempotencyKey: body, signal }: Call): Promise<void> {
  const url = `${env.TEST_SERVICES_URL}/${pid}/${subject}`;
  const response = await fetch(url, { method: "POST", body, signal });
  if (!response.ok) throw new Error(`the hotel answered ${response.status}`, { cause: response });
}

const booking = defineSaga("booking").step("hotel", { invoke: book }).machine();

export default defineProject({ name: "travel", machines: [booking] });
