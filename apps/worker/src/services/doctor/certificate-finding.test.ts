import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { rabbitMqBroker, rabbitMqDeadLetters } from "@sagascope/core";
import { expect, it } from "vitest";
import { hasProgram } from "../../../../../packages/core/src/testing/fixtures/network/own-server.ts";
import { makeTestCertificate } from "../../../../../packages/core/src/testing/fixtures/network/test-certificate.ts";
import { checkBroker, judgeBrokerError } from "./check-brokers.ts";

it.skipIf(!(await hasProgram("openssl")))(
  "doctor reports the certificate problem when a TLS handshake with RabbitMQ fails",
  async ({ onTestFinished }) => {
    const certificate = await makeTestCertificate();
    onTestFinished(() => certificate.remove());
    const [cert, key] = [certificate.certificateFile, certificate.keyFile].map((file) =>
      readFileSync(file),
    );
    const server = createServer({ cert, key, requestCert: true }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const url = `amqps://guest:guest@127.0.0.1:${(server.address() as AddressInfo).port}`;
    const foundOfSource = async (socket: object): Promise<string> => {
      const queue = rabbitMqDeadLetters({ url, queue: "dlq", socket })("doctor");
      const error = await queue.inspect().catch((thrown: unknown) => thrown);
      await queue.close();
      return judgeBrokerError("source", error).found;
    };

    const untrusted = "presents a certificate that is not trusted (DEPTH_ZERO_SELF_SIGNED_CERT)";
    expect(await checkBroker({ broker: rabbitMqBroker({ url }), by: [] })).toMatchObject({
      found: untrusted,
      mend: expect.stringContaining("NODE_EXTRA_CA_CERTS"),
    });
    expect(await foundOfSource({})).toBe(untrusted);
    expect(await foundOfSource({ ca: cert, servername: "other" })).toContain("another host name");
    expect(await foundOfSource({ ca: cert })).toContain("client certificate");
  },
);
