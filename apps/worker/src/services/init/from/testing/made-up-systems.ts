import { createHash } from "node:crypto";
import type { Sample } from "@sagascope/core/internal";
import fc from "fast-check";
import { sample } from "./configure.ts";

/** A message, and what its sender meant by it. */
export interface Sent {
  readonly sample: Sample;
  readonly order: string;
  readonly step: string;
}

/** How a company's services word their messages. */
export const systems = fc.record({
  /** Where the type is. */
  style: fc.constantFrom(
    ...([
      "routing key",
      "class header",
      "status",
      "status per topic",
      "topic",
      "type field",
    ] as const),
    ...(["MassTransit", "NServiceBus", "NestJS", "CloudEvents", "Schema Registry"] as const),
    ...(["quoted JSON", "source and status"] as const),
  ),
  idName: fc.constantFrom("orderId", "order_id", "OrderNumber", "bookingId", "ticket"),
  /** Whether the first service calls the order's id just `id`. */
  hasOwnId: fc.boolean(),
  isNested: fc.boolean(),
  idForm: fc.constantFrom("serial", "uuid", "code"),
  /** Other fields that recur with an order, or whose values overlap with its ids. */
  decoys: fc.subarray([
    "customerId",
    "travellerId",
    "amount",
    "createdAt",
    "paymentId",
    "traceId",
    "delivery",
  ]),
  orders: fc.integer({ min: 5, max: 40 }),
});

export type System = typeof systems extends fc.Arbitrary<infer Value> ? Value : never;

type Step = readonly [service: string, outcome: string];
const PAID: readonly Step[] = [
  ["order", "placed"],
  ["payment", "accepted"],
  ["stock", "accepted"],
  ["order", "confirmed"],
];
const DECLINED: readonly Step[] = [
  ["order", "placed"],
  ["payment", "rejected"],
  ["order", "cancelled"],
];

function uuid(text: string): string {
  const hex = createHash("sha256").update(text).digest("hex");
  return hex.slice(0, 32).replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** The messages of `count` orders, from the order with the number `first`. */
export function trafficOf(system: System, first: number, count: number): Sent[] {
  const { idName, idForm, isNested, decoys } = system;
  const noun = /^(order|booking)/i.exec(idName)?.[1]?.toLowerCase();
  return Array.from({ length: count }, (_, index) => first + index).flatMap((number) => {
    const id = { serial: number, uuid: uuid(`${number}`), code: `Z-${7_000 + number}` }[idForm];
    return (number % 4 === 0 ? DECLINED : PAID).map(([owner, outcome], at) => {
      const service = owner === "order" ? (noun ?? owner) : owner;
      const all = {
        customerId: 1 + (number % 3),
        travellerId: 1 + Math.floor(number / 2),
        amount: 100 + number,
        createdAt: 1_700_000_000_000 + number,
        paymentId: owner === "payment" ? number + 1 : undefined,
        traceId: uuid(`${number} ${at}`),
        delivery: { type: number % 2 === 0 ? "EXPRESS" : "STANDARD" },
      };
      const others = Object.fromEntries(
        Object.entries(all).filter(([name]) => decoys.includes(name)),
      );
      const isOwn = system.hasOwnId && owner === "order" && noun !== undefined;
      const fields = { ...others, [isOwn ? "id" : idName]: id };
      const body = isNested ? { payload: fields } : fields;
      const sent = wrap(system, service, outcome, body, uuid(`message ${number} ${at}`));
      return {
        sample: { ...sent, timeMs: number * 1_000 + at },
        order: `order-${id}`,
        step: `${service} ${outcome}`,
      };
    });
  });
}

function wrap({ style }: System, service: string, outcome: string, body: object, id: string) {
  const type = `${service}.${outcome}`;
  const className = `${service}_${outcome}`.replace(/(?:^|_)(.)/g, (_, first) =>
    first.toUpperCase(),
  );
  const status = outcome.toUpperCase();
  switch (style) {
    case "routing key":
      return sample("shop", body, { properties: { routingKey: type } });
    case "class header":
      return sample("shop", body, {
        properties: { routingKey: service },
        headers: { __TypeId__: `com.example.${className}` },
      });
    case "status":
      return sample(
        "shop",
        { ...body, status },
        {
          properties: { routingKey: service },
          headers: { __TypeId__: "com.example.Message" },
        },
      );
    case "status per topic":
      return sample(
        service,
        { ...body, status },
        { headers: { __TypeId__: "com.example.Message" } },
      );
    case "quoted JSON":
      return sample(service, JSON.stringify({ ...body, status }));
    case "source and status":
      return sample("replies", { ...body, source: `${service}_service`, status });
    case "topic":
      return sample(`${service}-${outcome}`, body);
    case "type field":
      return sample("events", { eventId: id, eventType: className, ...body });
    case "MassTransit":
      return sample(
        `Shop:${className}`,
        { messageId: id, messageType: [`urn:message:Shop:${className}`], message: body },
        { properties: { routingKey: "", messageId: id } },
      );
    case "NServiceBus":
      return sample(service, body, {
        properties: { routingKey: "", type: `Shop.${className}` },
        headers: { "NServiceBus.MessageId": id },
      });
    case "NestJS":
      return sample("shop", { pattern: type, data: body }, { properties: { routingKey: type } });
    case "CloudEvents":
      return sample("events", { specversion: "1.0", id, source: `/${service}`, type, data: body });
    case "Schema Registry":
      return sample(service, Buffer.from(`\0\0\0\0\x07${JSON.stringify({ type, ...body })}`));
  }
}
