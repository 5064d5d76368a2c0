import { createEnvelope, defineProject } from "@sagascope/core";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { afterAll, beforeAll, expect, it } from "vitest";
import { registerProject } from "../../../../../../packages/core/src/stores/postgres/projects/register-project.ts";
import {
  openTestDatabase,
  type WebTestDatabase,
} from "../../../server/testing/open-test-database.ts";
import { callerAs } from "../../../server/trpc/testing/caller-as.ts";
import { chooseDrawing } from "./choose-drawing.ts";

const TYPES = ["order.placed", "payment.captured", "stock.picked"];
const observers = (names: readonly string[], source?: (name: string) => string) =>
  names.map((name, at) => ({
    name,
    topic: "bus",
    source: source?.(name),
    types: TYPES.slice(at, at + 1),
  }));
const receivers = (names: readonly string[]) =>
  names.map((name, at) => ({ name, topic: "bus", types: TYPES.slice(at, at + 1) }));
const QUEUES = receivers(["payment_queue", "stock_queue", "mail_queue"]);
const BY_KEY = observers(["order", "payment"], () => "shop");
const SERVICES = ["checkout", "cashier", "warehouse"];
const CHAIN = ["checkout > cashier", "cashier > warehouse"];
const chart = { id: "audit", initial: "open", states: { open: { on: { "order.placed": {} } } } };

let database: WebTestDatabase;
beforeAll(async () => {
  database = await openTestDatabase();
  const envelopes = TYPES.map((type) =>
    createEnvelope({ type, source: "shop", subject: "order-1", data: {} }),
  );
  await publishEvents(fromPgPool(database.pool), {
    topic: "bus",
    envelopes,
    direction: "received",
  });
});
afterAll(() => database.drop());

it.each([
  ["senders named after routing keys", { observers: BY_KEY, receivers: QUEUES }, [], "process"],
  [
    "a sender named after its exchange",
    { observers: observers(["shop-2"], () => "shop"), receivers: QUEUES },
    [],
    "process",
  ],
  ["services without receivers", { observers: observers(SERVICES) }, [], "process"],
  [
    "named services",
    { observers: observers(SERVICES), receivers: receivers(SERVICES.slice(1)) },
    CHAIN,
    "services",
  ],
  [
    "services that were named after init",
    { observers: observers(SERVICES, () => "shop"), receivers: receivers(SERVICES.slice(1)) },
    CHAIN,
    "services",
  ],
  [
    "a machine beside unnamed senders",
    {
      observers: BY_KEY,
      receivers: QUEUES,
      machines: [{ chart }],
      routes: [{ topic: "bus", type: "order.placed", machine: "audit" }],
    },
    ["order > audit"],
    "services",
  ],
])(
  "with %s, the map has only real lines, and the process every event",
  async (_, project, lines, shown) => {
    await registerProject(fromPgPool(database.pool), defineProject({ name: "shop", ...project }));
    const api = callerAs("viewer", database).choreography;
    const map = await api.get();
    const drawn = map.links.map(({ from, to }) => `${from} > ${to}`.replace(/\w+:/g, ""));
    expect(drawn.sort()).toEqual(lines.toSorted());
    expect(chooseDrawing(map, undefined, undefined, {})).toEqual({
      shown,
      hasBoth: lines.length > 0,
    });
    expect((await api.process()).steps.map(({ event }) => event)).toEqual(TYPES);
  },
);
