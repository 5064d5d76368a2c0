import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { createApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { expect, it, onTestFinished, vi } from "vitest";
import { natsBroker } from "../../../../../packages/core/src/brokers/nats/nats-broker.ts";
import { toBroker } from "../../../../../packages/core/src/projects/intake.ts";
import {
  openDocumentClient,
  type Transport,
} from "../../../../../packages/core/src/testing/fixtures/asyncapi/document-client.ts";
import {
  partnerProject,
  runPartnerOrder,
} from "../../../../../packages/core/src/testing/fixtures/asyncapi/partner-order.ts";
import { natsTransport } from "../../../../../packages/core/src/testing/fixtures/asyncapi/plain-transports.ts";
import { addNatsStream } from "../../../../../packages/core/src/testing/fixtures/brokers/nats-stream.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
} from "../../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { startTestEngine } from "../../../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { skipReason } from "../../../../../packages/core/src/testing/fixtures/skip-reason.ts";
import { getDocument } from "../reads/asyncapi/get-document.ts";
import { openTestDatabase } from "../testing/open-test-database.ts";

const isMissing = await isServerMissing(TEST_NATS_URL);

it.skipIf(isMissing)(
  `a client that knows only the console's document starts and answers a saga over HTTP${skipReason(isMissing, "NATS")}`,
  async () => {
    const database = await openTestDatabase();
    vi.stubEnv("DATABASE_URL", database.url);
    vi.stubEnv("BETTER_AUTH_SECRET", "a secret of a test that is long enough");
    const { serveEvents } = await import("../ingest/serve-events.ts");
    const server = createServer(async (request, response) => {
      const [, topic = ""] = /^\/api\/events\/([^/]+)$/.exec(request.url ?? "") ?? [];
      const headers = request.headers as Record<string, string>;
      const init = { method: request.method, headers, body: await text(request) };
      const answer = await serveEvents(new Request(`http://x${request.url}`, init), topic);
      response.writeHead(answer.status).end(await answer.text());
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const stream = `partner-${randomUUID()}`;
    onTestFinished(await addNatsStream(stream, `${stream}.>`));
    const broker = natsBroker({ url: TEST_NATS_URL });
    const publish = toBroker(broker, {
      subject: `${stream}.{type}`,
    });
    const project = partnerProject({ relays: [{ name: "out", topic: "events", publish }] });
    const engine = await startTestEngine(database, project);
    onTestFinished(async () => {
      server.close();
      await engine.stop();
      await broker.close();
      await (await import("../database/database.ts")).database().pool.end();
      await database.drop();
    });

    const { token } = await createApiToken(fromPg(database.pool), {
      name: "partner",
      scopes: ["ingest"],
      createdBy: "test",
    });
    const http: Transport = {
      async send({ host, pathname, address }, { body }) {
        const headers = {
          "content-type": "application/cloudevents+json",
          authorization: `Bearer ${token}`,
        };
        const answer = await fetch(`http://${host}${pathname}${address}`, {
          method: "POST",
          headers,
          body,
        });
        expect(answer.status, await answer.text()).toBe(202);
      },
      listen: () => Promise.reject(new Error("the console does not push events")),
    };
    const consoleUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const { json } = await getDocument(
      { ...database, consoleUrl },
      { kind: "machine", name: "order" },
    );
    const client = await openDocumentClient(
      json,
      { http, nats: natsTransport() },
      { send: "http", listen: "nats" },
    );

    expect(await runPartnerOrder(client, database.pool, "order-42")).toMatchObject({
      type: "xsm.order.transition.completed",
      subject: "order-42",
    });
  },
);
