// A debit that stays pending while its bank says so. It needs no export of 0.7, so earlier releases can load it too.
import { env } from "node:process";
import { defineProject, type LookupResult, sagaBuilder } from "@sagascope/core";

const ask = async (path: string): Promise<LookupResult<null>> =>
  (await (await fetch(`${env.TEST_SERVICES_URL}/${path}`)).json()) as never;

const debit = sagaBuilder("debit")
  .step("charge", {
    async invoke(): Promise<null> {
      await ask("charge");
      throw Object.assign(new Error("the response was lost"), { outcomeUnknown: true });
    },
    lookup: () => ask("lookup"),
    pendingMs: Number(env.TEST_PENDING_MS ?? 86_400_000),
  })
  .machine();

export default defineProject({ name: "shop", machines: [debit] });
