import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { rabbitMqBroker } from "./rabbitmq-broker.ts";
import { managementOf, rabbitManagement } from "./rabbitmq-management.ts";

describe("the management API's address", () => {
  it("follows from the broker's URL, unless its host may be part of a password", () => {
    expect(managementOf("amqps://ada:p%40ss@rabbit/shop", undefined)).toEqual({
      base: "https://rabbit:15671",
      authorization: `Basic ${btoa("ada:p@ss")}`,
    });
    expect(managementOf("amqp://rabbit", undefined)?.base).toBe("http://rabbit:15672");
    expect(managementOf("amqp://ada:12/34@rabbit", undefined)).toBeUndefined();
    expect(managementOf("amqp://rabbit:60000", undefined)).toBeUndefined();
  });

  it.each([
    ["RabbitMQ Management", [undefined, `Basic ${btoa("ada:secret")}`]],
    ["Another program", [undefined]],
  ])("that was guessed gets the password only from RabbitMQ's realm: %s", async (realm, logins) => {
    const seen: unknown[] = [];
    const server = createServer(({ headers }, response) => {
      seen.push(headers.authorization);
      response.writeHead(headers.authorization ? 200 : 401, {
        "www-authenticate": `Basic realm="${realm}"`,
      });
      response.end("[]");
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const url = `amqp://ada:secret@127.0.0.1:${(server.address() as AddressInfo).port - 10_000}`;
    const api = rabbitManagement({ url, timeoutMs: 30_000 }, new AbortController().signal);
    const [listed] = await Promise.allSettled([api.list("queues", "name")]);
    expect([seen, listed?.status]).toEqual([logins, logins[1] ? "fulfilled" : "rejected"]);
  });

  it.each([{ management: "rabbit:15672" }, { management: true }, { scope: "shop.*" }])(
    "is refused, like a scope, as %j",
    (option) => {
      const [name = ""] = Object.keys(option);
      expect(() => rabbitMqBroker({ url: "amqp://rabbit", ...(option as object) })).toThrow(
        `${name} must be`,
      );
    },
  );
});
