import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isRabbitMissing, startOwnRabbit } from "../testing/fixtures/brokers/own-rabbitmq.ts";
import {
  hasProgram,
  type OwnServer,
  startOwnServer,
} from "../testing/fixtures/network/own-server.ts";
import {
  makeTestCertificate,
  type TestCertificate,
} from "../testing/fixtures/network/test-certificate.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const PASSWORD = "p@ss/word:1"; // contains characters that a URL must escape (as %40, %2F and %3A)

/** Test certificates need openssl. */
const isOpensslMissing = !(await hasProgram("openssl"));

const SERVERS = [
  {
    name: "Redis Streams",
    scheme: "rediss",
    user: "default",
    password: PASSWORD,
    isMissing: isOpensslMissing || !(await hasProgram("redis-server")),
    start: ({ certificateFile, keyFile }: TestCertificate) =>
      startOwnServer("redis-server", ({ port, folder }) => [
        ...["--port", "0", "--tls-port", String(port), "--bind", "127.0.0.1", "--dir", folder],
        ...["--tls-cert-file", certificateFile, "--tls-key-file", keyFile],
        ...["--tls-ca-cert-file", certificateFile, "--tls-auth-clients", "no"],
        ...["--requirepass", PASSWORD, "--save", ""],
      ]),
  },
  {
    name: "NATS JetStream",
    scheme: "tls",
    user: "shop",
    password: PASSWORD,
    isMissing: isOpensslMissing || !(await hasProgram("nats-server")),
    start: ({ certificateFile, keyFile }: TestCertificate) =>
      startOwnServer("nats-server", ({ port, folder }) => [
        ...["-a", "127.0.0.1", "-p", String(port), "-js", "-sd", folder],
        ...["--tls", "--tlscert", certificateFile, "--tlskey", keyFile],
        ...["--user", "shop", "--pass", PASSWORD],
      ]),
  },
  {
    name: "RabbitMQ",
    scheme: "amqps",
    user: "guest",
    password: "guest",
    isMissing: isOpensslMissing || (await isRabbitMissing()),
    start: (certificate: TestCertificate) => startOwnRabbit(certificate),
  },
];

const moduleOf = (file: string) => JSON.stringify(new URL(file, import.meta.url).href);

/**
 * Publishes and consumes one envelope. It runs in a child process, since Node reads its trusted CAs only at startup.
 */
const SCRIPT = `import { brokerOfUrl } from ${moduleOf("./broker-of-url.ts")};
  import { createEnvelope } from ${moduleOf("../envelope/create-envelope.ts")};
  const broker = brokerOfUrl(process.env.BROKER_URL);
  try {
    await broker.createTopics(["t"]);
    await broker.publish("t", createEnvelope({ type: "t", id: "there-and-back" }));
    const [delivery] = await broker.subscribe("t").take(1);
    await delivery.ack();
    console.log(delivery.envelope.id);
  } catch ({ code, message }) {
    console.log(code + " " + message);
  }
  await broker.close({ drainMs: 0 });
  process.exit(0);`;

for (const kind of SERVERS)
  describe
    .skipIf(kind.isMissing)
    .concurrent(
      `${kind.name} over TLS, with a password${skipReason(kind.isMissing, "openssl and the server program")}`,
      () => {
        let certificate: TestCertificate;
        let server: OwnServer;
        beforeAll(async () => {
          certificate = await makeTestCertificate();
          server = await kind.start(certificate);
        });
        afterAll(async () => {
          await server?.stop();
          await certificate?.remove();
        });

        const roundTrip = async (password: string, trusted: readonly string[]) => {
          const login = `${kind.user}:${encodeURIComponent(password)}`;
          const url = `${kind.scheme}://${login}@localhost:${server.port}`;
          const [file] = trusted;
          const env = {
            ...process.env,
            BROKER_URL: url,
            ...(file === undefined ? {} : { NODE_EXTRA_CA_CERTS: file }),
          };
          const args = ["--import", "tsx", "--input-type=module", "-e", SCRIPT];
          const { stdout } = await promisify(execFile)(process.execPath, args, { env });
          return stdout.trim();
        };

        it("publishes and consumes when configured by URL only", async () => {
          const output = await roundTrip(kind.password, [certificate.certificateFile]);
          expect(output).toBe("there-and-back");
        });

        it("reports a wrong password as denied, without quoting it", async () => {
          const output = await roundTrip("hunter2", [certificate.certificateFile]);
          expect(output).toMatch(/^BROKER_DENIED .*(password|auth|login)/i);
          expect(output).not.toContain("hunter2");
        });

        it("rejects a server with an untrusted certificate", async () => {
          const output = await roundTrip(kind.password, []);
          expect(output).toMatch(/^BROKER_UNAVAILABLE .*self[- ]signed/i);
        });
      },
    );
