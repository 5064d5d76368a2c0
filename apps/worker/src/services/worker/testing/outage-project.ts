// Orders whose charge has a lookup, for the test of lost responses. Its bank keeps keys for only a moment.
import { env } from "node:process";
import {
  defineProject,
  defineSaga,
  type LookupResult,
  RetryPolicy,
  type ServiceCall,
  sagaBuilder,
} from "@sagascope/core";

export const KEY_LIFETIME_MS = 2_000;

type Charge = { readonly id: number };

const post =
  <Result>(path: string) =>
  async ({
    idempotencyKey: body,
    signal,
  }: Pick<ServiceCall, "idempotencyKey" | "signal">): Promise<Result> => {
    const url = `${env.TEST_SERVICES_URL}/${path}`;
    return (await (await fetch(url, { method: "POST", body, signal })).json()) as Result;
  };

const charge = (maxAttempts: number) => ({
  invoke: post<Charge>("charge"),
  lookup: post<LookupResult<Charge>>("lookup"),
  compensate: post<null>("refund"),
  keyLifetimeMs: KEY_LIFETIME_MS,
  retry: new RetryPolicy({ maxAttempts, baseMs: 500, maxMs: 4_000 }),
});

/** Its retries outlast the outage. */
const patient = defineSaga("patient")
  .step("charge", charge(100))
  .step("ship", { invoke: post<null>("ship"), pivot: true })
  .machine();

const payment = defineSaga("payment").step("charge", charge(2)).machine();

/** Its child pauses. */
const pausing = defineSaga("pausing")
  .step("pay", { invoke: payment, input: () => ({}) })
  .step("ship", { invoke: post<null>("ship"), pivot: true })
  .machine();

/** It compensates, and leaves an unknown outcome. */
const hasty = sagaBuilder("hasty").step("charge", charge(1)).machine();

export default defineProject({ name: "shop", machines: [patient, pausing, payment, hasty] });
