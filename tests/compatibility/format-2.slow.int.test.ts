import { describe, expect, it } from "vitest";
import { parseChart } from "../../packages/core/src/charts/parse-chart.ts";
import { structureHashOf } from "../../packages/core/src/charts/structure-hash.ts";
import { checkDeploy } from "../../packages/core/src/operations/deploy/check-deploy.ts";
import { defineProject } from "../../packages/core/src/projects/define-project.ts";
import { sagaBuilder } from "../../packages/core/src/sagas/saga-builder.ts";
import { listHistory } from "../../packages/core/src/stores/postgres/instances/list-history.ts";
import { listVersionsInUse } from "../../packages/core/src/stores/postgres/projects/list-versions-in-use.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/sql.ts";
import project from "./format-2/project.ts";
import { expectLosslessMigration } from "./released-database.ts";
import { SOON, useFormat } from "./use-format.ts";

const OLD_LEDGER = new URL("format-2/ledger.txt", import.meta.url);

const fixture = useFormat("format-2", "TRAVEL_LEDGER");
const { rows, cli, resultOf, callsOf } = fixture;

const lastCallOfRelease = (subject: string) => callsOf(subject, OLD_LEDGER).at(-1);

// Calls that the release had not yet made must get the same idempotency keys that the release would have given them.
describe("after upgrading a database written by an older Sagascope version (format 2)", () => {
  it("the migration leaves every stored value unchanged", async () => {
    await expectLosslessMigration(fixture.database);
  });

  it("the stored charts have the same structure hashes as the charts that the current code builds", async () => {
    const built = project.machines
      .flatMap((machine) => [machine, ...(machine.previous ?? [])])
      .map(({ chart }) => parseChart(chart))
      .map((chart) => `${chart.id} ${structureHashOf(chart)}`);
    const stored = await rows(
      "SELECT machine_id || ' ' || structure_hash AS text FROM sagascope.machine_version",
    );
    expect(built.toSorted()).toEqual(stored.map(({ text }) => text).toSorted());
  });

  it("the deploy check accepts instances of an old chart version only with the code that was current at the upgrade", async () => {
    const inUse = await listVersionsInUse(fromPgPool(fixture.database.pool), "travel");
    const verdictWith = (version: string) => {
      const rental = sagaBuilder("rental", { version })
        .step("inspect", { invoke: async () => null })
        .waitFor("returned", { event: "RETURN" });
      const deployed = defineProject({ name: "travel", machines: [rental.machine()] });
      return checkDeploy(deployed, inUse).find(({ machineId }) => machineId === "rental");
    };
    expect(verdictWith("2")).toMatchObject({ problem: undefined, warning: expect.any(String) });
    expect(verdictWith("2")).not.toHaveProperty("risk");
    expect(verdictWith("3")).toMatchObject({ problem: expect.stringContaining("'previous'") });
    expect(checkDeploy(project, inUse).filter((one) => one.problem ?? one.risk)).toEqual([]);
  });

  it("an instance whose version's code is missing is reported, and finishes once that code is deployed", async () => {
    await expect(fixture.client.result("rental", "held", { timeoutMs: 1 })).rejects.toThrow(
      "'inspect' is not in logic.services",
    );
    await fixture.startWorker();
    expect(await resultOf("rental", "held")).toMatchObject({
      inspect: "inspect after the upgrade",
    });
    expect(await rows("SELECT 1 FROM sagascope.machine_version")).toHaveLength(6);
  });

  it("a saga repeats its interrupted service call with the same idempotency key, and repeats no finished step", async () => {
    expect(await resultOf("order", "calling")).toMatchObject({
      reserve: "reserve before the upgrade",
      charge: "charge after the upgrade",
    });
    expect(callsOf("calling")).toEqual([
      lastCallOfRelease("calling"),
      "ship order/calling/ship/3",
      "notify order/calling/notify/4",
    ]);
  });

  it("a saga that was between two attempts of a step resumes with the idempotency key that the older version would have used", async () => {
    await resultOf("order", "retrying");
    expect(callsOf("retrying")).toEqual([
      "charge order/retrying/charge/4",
      "ship order/retrying/ship/5",
      "notify order/retrying/notify/6",
    ]);
  });

  it("a service call that was being retried keeps its idempotency key", async () => {
    await resultOf("order", "policy-retrying");
    expect(callsOf("policy-retrying")).toEqual([
      lastCallOfRelease("policy-retrying"),
      "notify order/policy-retrying/notify/4",
    ]);
  });

  it("a waiting saga still receives an event that arrived early, before the upgrade", async () => {
    await fixture.client.send("trip", "waiting", { type: "APPROVE", by: "late" });
    expect(await resultOf("trip", "waiting")).toMatchObject({
      approval: { by: "late" },
      payment: { by: "early" },
    });
    expect(callsOf("waiting").toSorted()).toEqual([
      "flight trip/waiting/flight/3",
      "hotel trip/waiting/hotel/3",
    ]);
  });

  it("a parallel stage repeats only its unfinished branch, with the same idempotency key", async () => {
    expect(await resultOf("trip", "parallel")).toMatchObject({
      flight: "flight before the upgrade",
      hotel: "hotel after the upgrade",
    });
    expect(callsOf("parallel")).toEqual([lastCallOfRelease("parallel")]);
  });

  it("a saga finishes its interrupted compensation with the same idempotency key, then compensates the previous step", async () => {
    await expect(resultOf("order", "compensating")).rejects.toMatchObject({ reason: "failed" });
    expect(callsOf("compensating")).toEqual([
      lastCallOfRelease("compensating"),
      "release order/compensating/compensate_reserve/5",
    ]);
  });

  it("an XState machine resumes with its child actors' state, dates and bigints intact", async () => {
    await expect
      .poll(() => fixture.client.get("kitchen", "kitchen-1"), SOON)
      .toMatchObject({ value: "served" });
    await fixture.client.send("kitchen", "kitchen-1", { type: "ORDER" });
    expect(await resultOf("kitchen", "kitchen-1")).toEqual({
      openedIn: 1970,
      tips: "18446744073709551617",
      table: 7,
      orders: 2,
    });
    expect(callsOf("kitchen-1")).toEqual([lastCallOfRelease("kitchen-1")]);
  });

  it("deferred events are applied in order, and history stored as patches stays readable", async () => {
    expect(await rows("SELECT 1 FROM sagascope.history WHERE patch_depth > 0")).toHaveLength(5);
    await fixture.client.send("cart", "cart-1", { type: "unlock" });
    await expect
      .poll(() => fixture.client.get("cart", "cart-1"), SOON)
      .toMatchObject({ context: { items: [..."abcd"] } });
    const history = await listHistory(fromPgPool(fixture.database.pool), "cart", "cart-1");
    const contexts = history.map(({ snapshot }) => snapshot.context);
    expect([...new Set(contexts.map(({ terms }) => terms))]).toEqual(["terms ".repeat(400)]);
    const items = contexts.map(({ items }) => items.join(""));
    expect([...items.slice(0, 6), items.at(-1)]).toEqual(["", "a", "ab", "ab", "ab", "ab", "abcd"]);
  });

  it("the one imported dead letter is replayed byte for byte, and no other dead letter exists", async () => {
    const { dead_letters: letters } = await cli("dlq", "list");
    expect(letters).toHaveLength(1);
    await cli("dlq", "replay", letters[0].id, "--no-dry-run", "--yes", "--reason", "new card");
    expect(callsOf("billing")).toEqual([`replay ff00fe tenant,acme sequence,${2n ** 60n}`]);
  });
});
