import { findSender, type Sample } from "@sagascope/core/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { findAdditions, orderIdIn } from "./additions.ts";
import { planProject } from "./plan.ts";
import { eventOf } from "./read-event.ts";
import { renderAdditions } from "./render-config.ts";
import { configure, runConfig, sample } from "./testing/configure.ts";
import { systems, trafficOf } from "./testing/made-up-systems.ts";

/** The lines that a second run prints for the configuration `text`. */
function linesFor(text: string, ...second: Parameters<typeof configure>): string[] {
  const { survey, rows } = configure(...second);
  const project = runConfig(text);
  const ids = orderIdIn(project, rows);
  const additions = findAdditions(project, survey, planProject(survey, rows, ids, "shop"), ids);
  const url = { kind: "plain", text: "kafka://127.0.0.1" } as const;
  const options = { url, library: "sagascope", linked: "", setsRetention: false };
  return renderAdditions(additions, options, text);
}

/** Edit a configuration as the lines say. */
function follow(text: string, lines: readonly string[]): string {
  const parts = `\n${lines.join("\n")}`.split(/\n(?=\/\/ (?:Above|In) )/).filter(Boolean);
  return parts.reduce((config, part) => {
    const [heading = "", ...rest] = part.split("\n");
    if (heading.includes("Above"))
      return config.replace("export default", () => `${rest.join("\n")}\nexport default`);
    const [, list, name] = /the (\w+) of the .* (".*"):$/.exec(heading) ?? [];
    if (list !== undefined) {
      const entry = config.indexOf(
        heading.includes("receiver")
          ? `queue: ${name}`
          : list === "types"
            ? `{ name: ${name}`
            : `exchange: ${name}`,
      );
      const at = config.indexOf("[", entry) + 1;
      return config.slice(0, at) + rest.join("") + config.slice(at);
    }
    return [...part.matchAll(/^ {2}(\w+: \[)$(.*?)^ {2}\],/gms)].reduce(
      (edited, [whole, start = "", entries]) =>
        edited.includes(`  ${start}`)
          ? edited.replace(`  ${start}`, () => `  ${start}${entries}`)
          : edited.replace(/\}\);\n$/, () => `${whole}\n});\n`),
      config,
    );
  }, text);
}

const keyed = (routingKey: string, body: object) =>
  sample("shop", body, { properties: { routingKey } });

it("prints the lines that complete a configuration, and then none", () => {
  const check = fc.property(systems, (system) => {
    const traffic = trafficOf(system, 1, system.orders);
    const all = traffic.map((one) => one.sample);
    // At first there is no stock service.
    const first = traffic.flatMap((one) => (one.step.startsWith("stock") ? [] : one.sample));
    const { text } = configure(first);
    expect(linesFor(text, first)).toEqual([]);

    const completed = follow(text, linesFor(text, all));
    expect(linesFor(completed, all)).toEqual([]);
    const { intakes = [], observers = [] } = runConfig(completed);
    for (const sent of trafficOf(system, 501, 2)) {
      const intake = intakes.find(({ from }) => Object.values(from).includes(sent.sample.address));
      const event = eventOf(sent.sample, intake?.decode);
      if (typeof event === "string") throw new Error(`${sent.step} is ${event}`);
      const sender = findSender({ observers }, { ...event, topic: "bus" });
      expect(observers.find(({ name }) => name === sender)?.types).toContain(event.type);
    }
  });
  fc.assert(check, { numRuns: sized(25, 1_000) });
});

it("names a new key, receiver and dead-letter queue, and recognises a renamed receiver", () => {
  const samples = ["order.placed", "order.paid"].map((key) => keyed(key, { orderId: 1 }));
  const mail = { name: "mail_q", receives: () => true };
  const { text } = configure(samples, {
    addresses: [{ name: "shop", routingKeys: ["order.*"] }],
    consumers: [mail],
  });
  const isPicked = ({ message }: Sample) => message.properties.routingKey === "order.picked";
  const lines = linesFor(
    text.replace('name: "mail_q"', 'name: "mailer"'),
    [...samples, keyed("order.picked", { orderId: 1 })],
    {
      addresses: [{ name: "shop", routingKeys: ["order.*", "order.picked", "stock.*"] }],
      consumers: [mail, { name: "courier", receives: isPicked }],
      deadLetterQueues: [{ name: "courier", queue: "courier.dlq", covers: isPicked }],
    },
  );
  expect(lines.filter((line) => !line.startsWith("  //"))).toEqual([
    "// In these lists of defineProject:",
    "  receivers: [",
    '    { name: "courier", queue: "courier", topic: "bus", types: ["order.picked"] },',
    "  ],",
    "  deadLetterSources: [",
    '    { name: "courier", url, queue: "courier.dlq", ...order, subjectFrom: "/orderId" },',
    "  ],",
    '// In the routingKeys of the intake of exchange "shop":',
    '  "stock.*",',
    '// In the types of the observer "shop":',
    '  "order.picked",',
    '// In the types of the receiver "mailer":',
    '  "order.picked",',
  ]);
});

it("keeps the order id that the user chose", () => {
  const at = (...topics: string[]) =>
    topics.flatMap((topic) => [1, 2].map((n) => sample(topic, { orderId: n, cart: `K${n}0` })));
  const { text } = configure(at("a", "b"), { names: ["cart"] });
  expect(linesFor(text, at("a", "b", "c")).join("\n")).toContain('subjectFrom: "/cart"');
});
