import { rmSync } from "node:fs";
import { env } from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { it } from "vitest";
import type { WorkerProcess } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { outboxBrokerOn } from "../../packages/core/src/testing/fixtures/outbox/test-outbox-broker.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { repair } from "../engine/simulation/operator.ts";
import { findViolations } from "../engine/simulation/oracle.ts";
import { postgresAccess } from "../engine/simulation/postgres-access.ts";
import { createDice } from "../engine/simulation/scenario.ts";
import type { World } from "../engine/simulation/world.ts";
import { startBookings } from "./bookings.ts";
import {
  checkChangedSchedule,
  checkDestinations,
  checkOtherLetters,
  checkSchedule,
  checkSessions,
} from "./delivery-rules.ts";
import { createDeployment, type Deployment } from "./deployment.ts";
import { saveEvidence, saveReports } from "./evidence.ts";
import { checkFamilies } from "./families.ts";
import { checkHandOver, throughApplication } from "./hand-over.ts";
import { INJECT } from "./inject.ts";
import { FAULTS, type Fault, HEALTHY_ORDERS, planFaults, REAL_TICK_MS, type Wave } from "./plan.ts";
import { awaitEvaluation, awaitProgress, drain, findStalls } from "./progress.ts";
import { type Hold, type Services, startServices } from "./services.ts";
import { startTraffic } from "./traffic.ts";

const SEEDS = (
  env.SAGASCOPE_TEST_FAULT_SEEDS ??
  env.SAGASCOPE_TEST_SEED ??
  `${sized(1, Date.now())}`
)
  .split(",")
  .map(Number);
const CHOSEN_FAULTS =
  (env.SAGASCOPE_TEST_FAULTS?.split(",") as Fault[] | undefined) ??
  Array.from({ length: sized(1, 6) }, () => FAULTS).flat();

interface Run {
  readonly seed: number;
  readonly waves: readonly Wave[];
  readonly world: World;
  /** The same world, with the orders of the families. */
  readonly families: World;
  readonly deployment: Deployment;
  readonly services: Services;
  /** Add a line to the timeline that a failure prints. */
  note(what: string): void;
}

it.concurrent.for(SEEDS)(
  "real workers finish all work after real faults, announce what needs a person, and report what the providers recorded (seed %i)",
  { timeout: sized(1_200_000, 7_200_000) },
  async (seed, { onTestFinished }) => {
    const { waves } = planFaults(seed, CHOSEN_FAULTS);
    const orders = [...HEALTHY_ORDERS, ...waves.flatMap((wave) => wave.orders)];
    const familyOrders = waves.flatMap((wave) => wave.familyOrders);
    const services = await startServices(seed, orders, familyOrders);
    onTestFinished(services.close);
    const deployment = await createDeployment(seed, CHOSEN_FAULTS, services.url);
    onTestFinished(deployment.remove);
    const access = postgresAccess(deployment.pool);
    const world = {
      orders,
      providers: services.providers,
      declarations: [],
      resumes: [],
      lastCommandIds: new Map(),
      backend: { ...access, client: throughApplication(deployment, access.client) },
    };
    const families = { ...world, orders: familyOrders };
    const timeline: string[] = [];
    const note = (what: string) => void timeline.push(`${new Date().toISOString()} ${what}`);

    const violations = await play({
      seed,
      waves,
      world,
      families,
      deployment,
      services,
      note,
    }).catch((error: Error) => [error.stack]);

    if (violations.length === 0) return rmSync(deployment.folder, { recursive: true });
    await saveEvidence(deployment, { ...world, orders: [...orders, ...familyOrders] });
    throw new Error([...violations, "", ...timeline, `Evidence: ${deployment.folder}`].join("\n"));
  },
);

/** Inject the faults, repair the sagas, and return the violations. */
async function play({
  seed,
  waves,
  world,
  families,
  deployment,
  services,
  note,
}: Run): Promise<readonly string[]> {
  await deployment.start();
  const startMs = Date.now();
  const traffic = await startTraffic(world, services.remote, outboxBrokerOn(deployment.pool));
  const { onCall } = deployment;
  traffic.add(HEALTHY_ORDERS);
  const bookings = await startBookings(deployment, services.books, waves.length);
  await traffic.during(awaitEvaluation(deployment));
  const falseAlarms = onCall.messages.map(({ summary }) => `a healthy run announced: ${summary}`);
  await traffic.during(bookings.awaitCompletion());
  const rest = async (): Promise<void> => {
    await drain(deployment, services, traffic);
    await awaitProgress(deployment, onCall.listUnannounced);
  };
  let deployedAtMs: number | undefined;
  for (const [at, { fault, orders, familyOrders }] of waves.entries()) {
    const dice = createDice(seed, "wave", at);
    const hold = services.hold();
    traffic.add([...orders, ...familyOrders]);
    await bookings.beforeFault(at);
    await traffic.during(delay(dice.int(2, 5) * REAL_TICK_MS));
    const victim = await traffic.during(chooseVictim(deployment, hold));
    note(`${fault}, with most work in flight on worker ${victim.pid}`);
    if (fault === "deploy") deployedAtMs ??= Date.now();
    await INJECT[fault]({ deployment, services, traffic, dice, victim, release: hold.release });
    await bookings.afterFault(at);
    await traffic.during(delay(dice.int(1, 3) * REAL_TICK_MS));
  }
  await traffic.finish();
  await traffic.during(bookings.finish());
  const endMs = Date.now();
  note("the faults have stopped");
  const ofFamilies = await checkFamilies(seed, families, deployment, rest, traffic.sendReplies);
  note("the families are settled");
  const everything = { ...world, orders: [...world.orders, ...families.orders] };
  const otherLetters = new Set<string>(); // collected after each drain, because the repair purges dead letters
  const reports = await repair(world, async () => {
    await rest();
    note("drained");
    for (const violation of await checkOtherLetters(everything)) otherLetters.add(violation);
  });
  saveReports(deployment, reports);
  return [
    ...falseAlarms,
    ...ofFamilies,
    ...findViolations(reports),
    ...(await bookings.check()),
    ...(await checkDestinations(world, deployment, services)),
    ...(await checkSchedule(deployment, services, startMs, endMs)),
    ...(await checkChangedSchedule(world, startMs, deployedAtMs ?? startMs)),
    ...(await checkSessions(world, deployment, traffic.saidCount())),
    ...(await checkHandOver(deployment, world.backend.client)),
    ...otherLetters,
    ...findStalls(deployment),
  ];
}

/** Wait until both a probe's call and a relay delivery are in flight, and pick the worker that has the most. */
async function chooseVictim(deployment: Deployment, { waiting }: Hold): Promise<WorkerProcess> {
  await awaitProgress(deployment, async () =>
    ["call", "relay"]
      .filter((path) => !waiting.some((one) => one.path === path))
      .map((path) => `a ${path} request`),
  );
  const countOf = ({ pid }: WorkerProcess) => waiting.filter((one) => one.pid === pid).length;
  return [...deployment.live].reduce((most, worker) =>
    countOf(worker) > countOf(most) ? worker : most,
  );
}
