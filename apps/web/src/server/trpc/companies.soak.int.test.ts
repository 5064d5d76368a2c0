// The subject's page, the map and the CLI must say the same about the orders of generated companies.
import { expect, it } from "vitest";
import { generateCompany } from "../../../../../tests/engine/companies/generate.ts";
import { runCompany } from "../../../../../tests/engine/companies/run-company.ts";
import { SAMPLE_SEEDS } from "../../../../../tests/engine/companies/sample.ts";
import { variantsOf } from "../../../../../tests/engine/companies/styles.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase, type WebTestDatabase } from "../testing/open-test-database.ts";
import { callerAs } from "./testing/caller-as.ts";

interface Asked {
  readonly subject: string;
  readonly machineId?: string;
}

/** Each seed with serial ids, and the first also with the others. */
const RUNS = SAMPLE_SEEDS.flatMap((seed, at) =>
  variantsOf(seed)
    .filter(({ ids }) => at === 0 || ids === "serial")
    .map((variant) => ({ seed, ...variant })),
);

/** A call's age is measured by each read, so only its presence is compared. */
const asJson = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (key, part) => (key === "ageMs" ? typeof part : part)));

async function expectAgreement(database: WebTestDatabase, asked: Asked): Promise<void> {
  const caller = callerAs("viewer", database);
  const { diagnosis, choices, story, overall } = await caller.subjects.diagnosis(asked);
  const label = JSON.stringify(asked);
  expect(diagnosis, label).toBeDefined();

  const map = await caller.choreography.path(asked);
  expect(
    asJson([map.diagnosis, map.choices, map.subject, map.instances, map.letters]),
    label,
  ).toEqual(asJson([diagnosis, choices, story?.subject, story?.instances, story?.letters]));

  const machine = asked.machineId === undefined ? [] : ["--machine", asked.machineId];
  const argv = ["diagnose", asked.subject, ...machine, "--json"];
  const cli = JSON.parse((await runHere({ DATABASE_URL: database.url }, argv)).stdout);
  expect(asJson([cli.diagnosis, cli.choices, cli.story, cli.overall]), label).toEqual(
    asJson([diagnosis, choices, story, overall]),
  );
}

it.each(RUNS)(
  "the page, the map and the CLI agree on company $seed, with $ids ids and $machines machines",
  { timeout: 120_000 },
  async ({ seed, ...variant }) => {
    const database = await openTestDatabase();
    try {
      const running = await runCompany(database.url, generateCompany(seed), variant);
      await running.close();
      for (const { order, own, obstacles } of running.company.orders.map(running.truthOf)) {
        const part = obstacles.find(({ isUnreached }) => !isUnreached)?.at ?? own.at(-1) ?? order;
        for (const { machineId, subject } of [order, part])
          await expectAgreement(database, { machineId, subject });
        await expectAgreement(database, { subject: order.subject });
      }
    } finally {
      await database.drop();
    }
  },
);
