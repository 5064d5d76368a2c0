import { describe, expect, it } from "vitest";
import { manualClock } from "../testing/kit/manual-clock.ts";
import { jsonLogger, type LogFields, redactingLogger, silentLogger } from "./logger.ts";

function recorded(level?: "debug" | "info" | "warn" | "error") {
  const lines: string[] = [];
  const clock = manualClock(new Date(0));
  const logger = jsonLogger((line) => lines.push(line), { clock, level });
  return { logger, read: () => lines.map((line) => JSON.parse(line)), lines };
}

describe("jsonLogger", () => {
  it("writes one JSON object per line", () => {
    const { logger, lines } = recorded();
    logger.info("worker started", { shards: 64, note: "a\nb" });

    expect(lines).toEqual([
      '{"shards":64,"note":"a\\nb","time":"1970-01-01T00:00:00.000Z","level":"info","message":"worker started"}',
    ]);
  });

  it("masks secrets in fields and messages", () => {
    const { logger, read } = recorded();
    logger.warn("login failed, password=hunter2", { token: "abc" });

    expect(read()).toMatchObject([{ message: "login failed, password=***", token: "***" }]);
  });

  it("writes an error with its code, cause and stack", () => {
    const { logger, read } = recorded();
    const error = Object.assign(new TypeError("bad", { cause: new Error("inner") }), { code: "E" });
    logger.error("step failed", { error });

    expect(read()).toMatchObject([
      { error: { name: "TypeError", message: "bad", code: "E", cause: { message: "inner" } } },
    ]);
    expect(read()[0].errorStack).toContain("logger.test.ts");
  });

  it("drops lines below its level", () => {
    const { logger, read } = recorded("warn");
    logger.debug("a");
    logger.info("b");
    logger.warn("c");
    logger.error("d");

    expect(read().map(({ message }) => message)).toEqual(["c", "d"]);
  });

  it("does not throw on fields it cannot serialize", () => {
    const { logger, read } = recorded();
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    logger.info("odd", { proxy });
    logger.info("odder", proxy);

    expect(read()).toMatchObject([
      { message: "odd", fields: "unloggable" },
      { message: "odder", fields: "unloggable" },
    ]);
  });

  it("does not let fields override the line's time, level or message", () => {
    const { logger, read } = recorded();
    logger.info("real", { message: "forged", level: "error" });

    expect(read()).toMatchObject([{ message: "real", level: "info" }]);
  });
});

describe("silentLogger", () => {
  it("accepts calls at every log level without throwing", () => {
    for (const level of ["debug", "info", "warn", "error"] as const) {
      expect(silentLogger[level]("x", { a: 1 })).toBeUndefined();
    }
  });
});

describe("a connection error", () => {
  it.each([
    ["Postgres", "postgresql://app:hunter2@db:5432/shop"],
    ["RabbitMQ", "amqps://app:hunter2@broker/%2f"],
    ["Redis", "redis://:hunter2@cache:6379"],
    ["Kafka", "sasl password=hunter2 was refused"],
  ])("is logged with its type but without the password: %s [RED-09]", (_what, text) => {
    const lines: string[] = [];
    const logger = jsonLogger((line) => lines.push(line));
    const cause = Object.assign(new TypeError(`cannot reach ${text}`), { code: "ECONNREFUSED" });
    const error = new Error(`connect to ${text} failed`, { cause });
    logger.warn(`lost the connection to ${text}`, { error, url: text });

    expect(lines).toHaveLength(1);
    expect(lines[0]).not.toContain("hunter2");
    expect(lines[0]).toContain("Error");
  });
});

describe("redactingLogger", () => {
  function received(fields: LogFields): unknown {
    const own = {
      ...silentLogger,
      seen: undefined as unknown,
      warn(_message: string, given?: LogFields) {
        this.seen = given; // as pino and winston do, it needs its `this`
      },
    };
    redactingLogger(own).warn("failed", fields);
    return own.seen;
  }

  it("passes on an error as plain data, with its stack masked like its message", () => {
    const error = new Error("token: hunter2 for ilse@example.test");
    expect(received({ error, subject: "omar@example.test" })).toEqual({
      error: { name: "Error", message: "token: *** for ***" },
      errorStack: expect.stringMatching(/^Error: token: \*{3} for \*{3}\n +at /),
      subject: "omar@example.test",
    });
  });

  it("does not throw if the fields cannot be read", () => {
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    expect(received({ proxy })).toEqual({ fields: "unloggable" });
  });
});
