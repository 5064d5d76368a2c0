import { expect, it, onTestFinished } from "vitest";
import { startHealthServer, type WorkerStatus } from "./health-server.ts";

const host = "127.0.0.1";

it.each<[WorkerStatus, number]>([
  ["ok", 200],
  ["starting", 503],
  ["database-unavailable", 503],
  ["stalled", 503],
  ["stopping", 503],
])(
  "a live worker with status %s answers /readyz with %i and /livez with 200",
  async (status, code) => {
    const server = await startHealthServer({ host, port: 0 }, () => status);
    onTestFinished(server.close);
    const get = (path: string) => fetch(`http://${host}:${server.port}${path}`);
    const ready = await get("/readyz?verbose");
    expect([ready.status, await ready.json()]).toEqual([code, { status }]);
    expect((await get("/livez")).status).toBe(200);
    expect((await get("/")).status).toBe(404);
  },
);

it("/livez returns 503 while the worker is stalled without an outage", async () => {
  const server = await startHealthServer(
    { host, port: 0 },
    () => "stalled",
    undefined,
    () => false,
  );
  onTestFinished(server.close);
  const live = await fetch(`http://${host}:${server.port}/livez`);
  expect([live.status, await live.json()]).toEqual([503, { status: "stalled" }]);
});

it("/readyz returns 200 while a dead-letter source is failing, and lists the source without its error message", async () => {
  const source = { kind: "source", name: "billing", state: "failing" };
  const reports = [{ ...source, error: { message: "denied" } }];
  const server = await startHealthServer(
    { host, port: 0 },
    () => "ok",
    () => reports,
  );
  onTestFinished(server.close);
  const ready = await fetch(`http://${host}:${server.port}/readyz`);
  expect([ready.status, await ready.json()]).toEqual([200, { status: "ok", inputs: [source] }]);
});

it("startHealthServer names the port in its error if the port is in use", async () => {
  const { port, close } = await startHealthServer({ host, port: 0 }, () => "ok");
  onTestFinished(close);
  await expect(startHealthServer({ host, port }, () => "ok")).rejects.toThrow(
    `cannot listen on health port ${port}`,
  );
});

it.each([
  ["database-unavailable", 503, "password-rejected"],
  ["ok", 200, "ok"],
] as const)(
  "with a rejected password and the status %s, /livez returns %i",
  async (status, code, liveness) => {
    const address = { port: 0, host: "127.0.0.1" };
    const isRejected = () => true;
    const own = await startHealthServer(address, () => status, undefined, undefined, isRejected);
    const live = await fetch(`http://127.0.0.1:${own.port}/livez`);
    const body = await live.json();
    await own.close();
    expect([live.status, body]).toEqual([code, { status: liveness }]);
  },
);
