import { createHash } from "node:crypto";
import type { Sample } from "@sagascope/core/internal";
import fc from "fast-check";
import { sample } from "./configure.ts";

/** A message, and what its sender meant by it. */
export interface Sent {
  readonly sample: Sample;
  readonly order: string;
  readonly step: string;
  /** The sending service, the message's id and the id of its cause, each if the framework records it. */
  readonly recorded: { readonly sender?: string; readonly id?: string; readonly cause?: string };
}

/** Matches the values of customers and their orders that the messages contain, apart from ids. */
export const CUSTOMERS_VALUES =
  /lovelace|hopper|turing|mug|teapot|kettle|berlin|lyon|leeds|texas|ohio|utah|gold|silver|express/i;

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
    ...(["id in routing key", "id in NestJS pattern", "Dapr", "Debezium"] as const),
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
    ...["product", "warehouse", "recipient", "action", "address", "customer", "lines"],
  ]),
  /** Whether some orders have two parcels, and so two messages of one step. */
  hasSplits: fc.boolean(),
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
    const steps = (number % 4 === 0 ? DECLINED : PAID).flatMap((step) =>
      step[0] === "stock" && system.hasSplits && number % 2 === 1 ? [step, step] : [step],
    );
    const name = pick(["Lovelace", "Hopper", "Turing"], number);
    return steps.map(([owner, outcome], at) => {
      const service = owner === "order" ? (noun ?? owner) : owner;
      const all = {
        customerId: 1 + (number % 3),
        travellerId: 1 + Math.floor(number / 2),
        amount: 100 + number,
        createdAt: 1_700_000_000_000 + number,
        paymentId: owner === "payment" ? number + 1 : undefined,
        traceId: uuid(`${number} ${at}`),
        delivery: { type: number % 2 === 0 ? "EXPRESS" : "STANDARD" },
        product: pick(["Blue mug", "Teapot", "Kettle"], number + at),
        warehouse: pick(["Berlin", "Lyon", "Leeds"], number + at),
        recipient: pick(["Ada Lovelace", "Grace Hopper"], at),
        action: `${service} was ${outcome} for ${name}`,
        address: at === 0 ? { state: pick(["Texas", "Ohio", "Utah"], number) } : undefined,
        customer: at === 0 ? { type: name, status: pick(["GOLD", "SILVER"], number) } : undefined,
        lines: owner === "stock" ? [{ type: pick(["Teapot", "Kettle"], at) }] : undefined,
      };
      const others = Object.fromEntries(
        Object.entries(all).filter(([field]) => decoys.includes(field)),
      );
      const isOwn = system.hasOwnId && owner === "order" && noun !== undefined;
      const fields = { ...others, [isOwn ? "id" : idName]: id };
      const body = isNested ? { payload: fields } : fields;
      const ids = {
        order: `${id}`,
        message: uuid(`message ${number} ${at}`),
        cause: at === 0 ? undefined : uuid(`message ${number} ${at - 1}`),
        // A webhook or a timer starts another conversation.
        conversation: uuid(`conversation ${number} ${at < 2}`),
      };
      const { style } = system;
      return {
        sample: { ...wrap(system, service, outcome, body, ids), timeMs: number * 1_000 + at },
        order: `order-${id}`,
        step: `${service} ${outcome}`,
        recorded: {
          ...(/MassTransit|NServiceBus|Dapr|CloudEvents/.test(style) && { sender: service }),
          ...(/MassTransit|NServiceBus|Debezium/.test(style) && { id: ids.message }),
          ...(style === "NServiceBus" && { cause: ids.cause }),
        },
      };
    });
  });
}

function pick(values: readonly string[], at: number): string | undefined {
  return values[at % values.length];
}

interface Ids {
  readonly order: string;
  readonly message: string;
  readonly cause: string | undefined;
  readonly conversation: string;
}

function wrap({ style }: System, service: string, outcome: string, body: object, ids: Ids) {
  const id = ids.message;
  const keyWithId = `${service}.${ids.order}.${outcome}`;
  const withSchema = (payload: string) => ({ schema: { type: "string" }, payload });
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
        {
          messageId: id,
          conversationId: ids.conversation,
          sourceAddress:
            outcome === "placed"
              ? `rabbitmq://localhost/web1_dotnet_bus_${"y".repeat(26)}?temporary=true`
              : `rabbitmq://localhost/eu/${service}`,
          messageType: [`urn:message:Shop:${className}`],
          message: body,
          host: { machineName: "web1", processName: "dotnet", assembly: service },
        },
        { properties: { routingKey: "", messageId: id } },
      );
    case "NServiceBus":
      return sample(`Shop:${className}`, body, {
        properties: {
          ...{ routingKey: "", type: `Shop.${className}` },
          ...{ messageId: id, correlationId: ids.conversation },
        },
        headers: {
          "NServiceBus.MessageId": id,
          "NServiceBus.EnclosedMessageTypes": `Shop.${className}, Shop, Version=1.0.0.0`,
          "NServiceBus.ConversationId": ids.conversation,
          "NServiceBus.CorrelationId": ids.conversation,
          "NServiceBus.OriginatingEndpoint": service,
          ...(ids.cause && { "NServiceBus.RelatedTo": ids.cause }),
        },
      });
    case "id in routing key":
      return sample("shop", body, { properties: { routingKey: keyWithId } });
    case "id in NestJS pattern":
      return sample(
        "shop",
        { pattern: keyWithId, data: body },
        { properties: { routingKey: keyWithId } },
      );
    case "Dapr":
      return sample(type, {
        ...{ specversion: "1.0", id, source: service, type: "com.dapr.event.sent" },
        ...{ topic: type, pubsubname: "pubsub", data: body },
      });
    case "Debezium":
      return sample(`outbox.event.${service}`, withSchema(JSON.stringify(body)), {
        headers: { id, eventType: className },
        properties: { key: Buffer.from(JSON.stringify(withSchema(uuid(service + ids.order)))) },
      });
    case "NestJS": {
      const pattern = service === "stock" ? { role: service, cmd: outcome } : type;
      const routingKey = service === "stock" ? JSON.stringify(pattern) : type;
      return sample("shop", { pattern, data: body }, { properties: { routingKey } });
    }
    case "CloudEvents":
      return sample("events", { specversion: "1.0", id, source: `/${service}`, type, data: body });
    case "Schema Registry":
      return sample(service, Buffer.from(`\0\0\0\0\x07${JSON.stringify({ type, ...body })}`));
  }
}
