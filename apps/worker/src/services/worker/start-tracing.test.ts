import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { context, diag, propagation, trace } from "@opentelemetry/api";
import { createEnvelope, defineProject } from "@sagascope/core";
import { createMemoryEngine } from "@sagascope/core/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { parseEnv } from "../../env.ts";
import { startTracing } from "./start-tracing.ts";

const TRACE = "0af7651916cd43dd8448eb211c80319c";
const PARENT = "b7ad6b7169203331";

const project = defineProject({
  name: "shop",
  topics: ["in", { name: "events", onUnknown: "ignore" }],
  machines: [
    {
      chart: {
        id: "order",
        initial: "open",
        states: {
          open: { on: { PAY: "paying" } },
          paying: { invoke: { src: "charge", onDone: "paid" } },
          paid: { type: "final" },
        },
      },
      logic: { services: { charge: async () => ({ ok: true }) } },
    },
  ],
  routes: [{ topic: "in", type: "pay", machine: "order", event: "PAY" }],
});

interface Span {
  readonly name: string;
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly endTimeUnixNano: string;
}

/** The JSON body of an OTLP/HTTP export request. */
interface Export {
  readonly resourceSpans: readonly {
    readonly resource: { readonly attributes: readonly { readonly key: string }[] };
    readonly scopeSpans: readonly { readonly spans: readonly Span[] }[];
  }[];
}

/** A loopback server that records the requests it receives. */
async function startReceiver({ status = 200, body = "{}" } = {}) {
  const requests: { path: string | undefined; headers: IncomingHttpHeaders; body: string }[] = [];
  const server = createServer(async (request, response) => {
    requests.push({
      path: request.url,
      headers: request.headers,
      body: await text(request),
    });
    const type = request.headers["content-type"];
    response
      .writeHead(status, { "content-type": type })
      .end(type === "application/json" ? body : "");
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { requests, url, close: () => server.close() };
}

afterEach(() => {
  vi.unstubAllEnvs();
  for (const api of [trace, context, propagation, diag]) api.disable();
});

/** Export one span with these environment variables, and return the request that the collector receives. */
async function exportWith(variablesOf: (url: string) => Record<string, string>) {
  const receiver = await startReceiver();
  const variables = { OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url, ...variablesOf(receiver.url) };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const { otlpEndpoint, otlpProtocol: protocol } = parseEnv(variables);
  const warn = vi.fn();
  const stop = await startTracing(otlpEndpoint, { protocol, logger: { warn } });
  trace.getTracer("test").startSpan("one").end();
  await stop();
  receiver.close();
  return { request: receiver.requests[0], warn };
}

describe("the OTEL_* environment variables", () => {
  it.each([
    ["http/json", "application/json", 0],
    ["http/protobuf", "application/x-protobuf", 0],
    ["grpc", "application/x-protobuf", 1],
  ])(
    "set the service name and resource attributes with protocol %s",
    async (protocol, type, warnings) => {
      const { request, warn } = await exportWith(() => ({
        OTEL_EXPORTER_OTLP_PROTOCOL: protocol,
        OTEL_SERVICE_NAME: "checkout",
        OTEL_RESOURCE_ATTRIBUTES: "team=payments",
      }));
      expect(request?.headers["content-type"]).toBe(type);
      expect(request?.body).toMatch(/service\.name.{1,30}checkout/s);
      expect(request?.body).toMatch(/team.{1,30}payments/s);
      expect(warn).toHaveBeenCalledTimes(warnings);
    },
  );

  it("may be given in their trace-specific OTEL_EXPORTER_OTLP_TRACES_* form", async () => {
    const { request } = await exportWith((url) => ({
      OTEL_EXPORTER_OTLP_ENDPOINT: "",
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${url}/spans`,
      OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: "http/protobuf",
    }));
    expect(request).toMatchObject({
      path: "/spans",
      headers: { "content-type": "application/x-protobuf" },
    });
  });

  it("use the general endpoint if the trace-specific one is in gRPC's form", async () => {
    const { request } = await exportWith((url) => ({
      OTEL_EXPORTER_OTLP_ENDPOINT: `${url}/otlp/`,
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "localhost:4317",
    }));
    expect(request?.path).toBe("/otlp/v1/traces");
  });

  it("turn export off with a warning if the endpoint is in gRPC's form, and silently if the SDK is disabled", () => {
    const warn = vi.fn();
    const variables = { OTEL_EXPORTER_OTLP_ENDPOINT: "localhost:4317" };
    expect(parseEnv(variables, warn).otlpEndpoint).toBeUndefined();
    expect(
      parseEnv({ ...variables, OTEL_SDK_DISABLED: "true" }, warn).otlpEndpoint,
    ).toBeUndefined();
    expect(warn.mock.calls).toEqual([
      [expect.stringContaining("ignoring OTEL_EXPORTER_OTLP_ENDPOINT")],
    ]);
  });

  it.each([
    ["OTEL_EXPORTER_OTLP_TIMEOUT", "10s"],
    ["OTEL_EXPORTER_OTLP_COMPRESSION", "zstd"],
    ["OTEL_EXPORTER_OTLP_CERTIFICATE", "missing.pem"],
    ["OTEL_TRACES_SAMPLER", "xray"],
    ["OTEL_BSP_SCHEDULE_DELAY", "soon"],
  ])("log the invalid value %s=%s, and still export", async (name, value) => {
    const { request, warn } = await exportWith(() => ({ [name]: value }));
    expect(request?.path).toBe("/v1/traces");
    expect(warn).toHaveBeenCalledWith("OpenTelemetry reports a problem", expect.anything());
  });

  it.each([
    ["OTEL_SDK_DISABLED", "true"],
    ["OTEL_TRACES_EXPORTER", "none"],
    ["OTEL_TRACES_SAMPLER", "always_off"],
  ])("turn export off with %s=%s", async (name, value) => {
    expect((await exportWith(() => ({ [name]: value }))).request).toBeUndefined();
  });
});

describe("tracing", () => {
  it("loads and sends nothing if no collector is configured", async () => {
    const stop = await startTracing(undefined, { logger: { warn: vi.fn() } });
    expect(await stop()).toBeUndefined();
  });

  it.each([
    ["refuses", { status: 401 }, { code: 401, reason: "Unauthorized", spans: 1 }],
    [
      "rejects spans of",
      { body: '{"partialSuccess":{"rejectedSpans":1,"errorMessage":"too old"}}' },
      { problem: expect.stringContaining("too old") },
    ],
  ])("logs once that the collector %s its exports", async (_how, response, fields) => {
    const [receiver, warn] = [await startReceiver(response), vi.fn()];
    vi.stubEnv("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "1");
    const stop = await startTracing(receiver.url, { logger: { warn } });
    for (const name of ["one", "two"]) trace.getTracer("test").startSpan(name).end();
    await stop();
    receiver.close();
    expect(receiver.requests).toHaveLength(2);
    expect(warn.mock.calls).toEqual([[expect.any(String), fields]]);
  });

  it("exports an envelope's spans as part of the trace that it arrived with, before shutting down", async () => {
    const receiver = await startReceiver();
    vi.stubEnv("OTEL_SERVICE_NAME", "shop-worker");
    const stop = await startTracing(`${receiver.url}/v1/traces`, { logger: { warn: vi.fn() } });
    const engine = createMemoryEngine(project);
    const traceparent = `00-${TRACE}-${PARENT}-01`;
    const envelope = { type: "pay", source: "/till", subject: "o-1", extensions: { traceparent } };
    await engine.publish("in", createEnvelope(envelope));
    await engine.runUntilQuiet();
    await stop();
    receiver.close();

    expect(new Set(receiver.requests.map(({ path }) => path))).toEqual(new Set(["/v1/traces"]));
    const sent = receiver.requests.flatMap(
      ({ body }) => (JSON.parse(body) as Export).resourceSpans,
    );
    const keys = sent.flatMap(({ resource }) => resource.attributes.map(({ key }) => key));
    expect(keys).toContain("service.name");
    const spans = sent.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans));
    expect(spans.map(({ name }) => name).sort()).toEqual(["call charge", "handle pay"]);
    expect(new Set(spans.map(({ traceId }) => traceId))).toEqual(new Set([TRACE]));
    const known = new Set([PARENT, ...spans.map(({ spanId }) => spanId)]);
    expect(spans.filter(({ parentSpanId = "" }) => !known.has(parentSpanId))).toEqual([]);
    expect(spans.every(({ endTimeUnixNano }) => BigInt(endTimeUnixNano) > 0n)).toBe(true);
  });
});
