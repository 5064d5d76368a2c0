import { expect, it } from "vitest";
import { brokerOf, managementsOf, urlSettingOf } from "./broker-url.ts";

it.each([
  ["amqp://rabbit/shop", { kind: "plain", text: "amqp://rabbit/shop" }],
  ["kafka://one:9092,two:9092", { kind: "plain", text: "kafka://one:9092,two:9092" }],
  ["amqp://guest:guest@rabbit:5672", { kind: "plain", text: "amqp://rabbit:5672" }],
  ["amqps://ada:p@s:s@rabbit/v", { kind: "password", before: "amqps://ada:", after: "@rabbit/v" }],
  [
    "kafkas://ada:pw@one:1,two:2",
    { kind: "password", before: "kafkas://ada:", after: "@one:1,two:2" },
  ],
  ["amqp://ada:exported@rabbit", { kind: "variable", name: "AMQP_URL" }],
])("%s is configured without its password", (url, setting) => {
  expect(urlSettingOf(url, { AMQP_URL: "amqp://ada:exported@rabbit" })).toEqual(setting);
});

it.each([
  "amqp://ada:12/s3cret@rabbit",
  "kafka://ada:s3cret#@one",
  "nats://ada:s3cret@one",
  "s3cret",
])("%s is refused without being quoted", (url) => {
  expect(() => brokerOf(url)).toThrow(/^--from(?!.*s3cret)/);
});

it.each([
  ["amqp://rabbit", undefined, "http://rabbit:15672", "guest:guest"],
  ["amqps://ada:a%2Fb@rabbit/v", undefined, "https://rabbit:15671", "ada:a/b"],
  ["amqp://[::1]:5673", undefined, "http://[::1]:15673", "guest:guest"],
  ["amqp://ada:pw@rabbit", "https://admin.test/mq/api/", "https://admin.test/mq", "ada:pw"],
  ["amqp://ada:pw@rabbit", "http://bo:other@rabbit:80", "http://rabbit", "bo:other"],
])("the management API of %s, given %s, is at %s", (url, given, base, login) => {
  expect(managementsOf(url, given)[0]).toEqual({
    base,
    authorization: `Basic ${btoa(login)}`,
    isGuessed: given === undefined,
  });
});

it("also tries a managed broker's port 443, but only with TLS and without --management", () => {
  const basesOf = (url: string, given?: string) =>
    managementsOf(url, given).map(({ base }) => base);
  expect(basesOf("amqps://rabbit/v")).toEqual(["https://rabbit:15671", "https://rabbit"]);
  expect(basesOf("amqp://rabbit")).toHaveLength(1);
  expect(basesOf("amqps://rabbit", "https://admin.test")).toHaveLength(1);
});
