import { describe, expect, it } from "vitest";
import { brokerOfUrl } from "../broker-of-url.ts";
import { serverOf } from "../broker-server.ts";
import { deadLetterAdapterOfUrl } from "../dead-letter-adapter-of-url.ts";
import { parseKafkaUrl } from "./kafka-url.ts";

describe("a Kafka URL", () => {
  it("may name several hosts, wherever a broker's URL is accepted", () => {
    const url = "kafkas://shop:a,b%2F@one:9093,[::1]:9094, three?mechanism=scram-sha-512";
    expect(parseKafkaUrl(url)).toEqual({
      isSecure: true,
      hosts: ["one:9093", "[::1]:9094", "three"],
      username: "shop",
      password: "a,b/",
      mechanism: "SCRAM-SHA-512",
    });
    expect(brokerOfUrl(url).name).toBe("kafka");
    expect(deadLetterAdapterOfUrl(url, "dlt")("g").kind).toBe("kafka");
    expect(serverOf("kafka", { url })).toEqual({ protocol: "kafka-secure", host: "one:9093" });
  });

  it("may have an unescaped @ in its password or in a parameter", () => {
    expect(parseKafkaUrl("kafka://u:p@ss@h:1?note=a@b")).toMatchObject({
      hosts: ["h:1"],
      password: "p@ss",
    });
  });

  it.each([
    ["kafka://shop:hunter/2@h:9092", "percent-encoded"],
    ["kafka://shop:12/hunter==@h:9092", "percent-encoded"],
    ["kafka://shop:hunter#2@h:9092", "percent-encoded"],
    ["kafka://shop:hunter?2@h:9092", "percent-encoded"],
    ["kafka://shop:100%hunter@h:9092", "percent-encoded"],
    ["kafka://shop:hunter@h:9092;g:9092", "host:port, separated by commas"],
    ["http://shop:hunter@h:9092", "kafka:// or kafkas://"],
  ])("%s is refused with its cause, and without its password", (url, cause) => {
    expect(() => parseKafkaUrl(url)).toThrow(cause);
    expect(() => parseKafkaUrl(url)).not.toThrow("hunter");
  });
});
