import { defineProject, defineSaga, NonRetryableError } from "@sagascope/core";
import { startTestEngine } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { openTestDatabase } from "../../testing/open-test-database.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";
import { actorAs, contextAs } from "../../trpc/testing/caller-as.ts";

const close = defineSaga("close")
  .step("export", { invoke: () => Promise.reject(new NonRetryableError("the period is locked")) })
  .machine();

it("shows a failing schedule only to a role that sees its machine", async () => {
  const database = await openTestDatabase();
  const schedules = [{ name: "often", cron: "* * * * * *", machine: "close" }];
  const project = defineProject({ name: "shop", machines: [close], schedules });
  const engine = await startTestEngine(database, project);
  onTestFinished(() => engine.stop().then(database.drop));
  const seenBy = async (machine: string) => {
    const { incidents, quiet } = await createCallerFactory(appRouter)({
      ...contextAs(undefined, database),
      actor: { ...actorAs("admin"), machines: [machine] },
    }).incidents.list({});
    return { incidents, quiet };
  };
  await expect
    .poll(() => seenBy("close"), { timeout: 60_000, interval: 500 })
    .toMatchObject({ incidents: [{ name: "export", parts: [{ schedule: "often" }] }], quiet: [] });
  expect(await seenBy("order")).toEqual({ incidents: [], quiet: [] });
}, 90_000);
