/** What a framework records in each message. It is believed before any guess. */
export interface Framework {
  readonly name: "massTransit" | "nServiceBus" | "nestJs";
  readonly typeField: string;
  /** The event's source, if the sender is recorded. The configuration computes the same. */
  readonly source?: string | undefined;
}

/** Dapr gives this type to every CloudEvent that it wraps. */
export const GENERIC_TYPE = "com.dapr.event.sent";
/** NestJS's pattern. One such as `{ cmd: "charge" }` is read as its values, joined by dots. */
export const PATTERN: string = "/pattern";
export const SERVICE_PREFIX = "urn:service:";

export function findFramework(values: ReadonlyMap<string, string>): Framework | undefined {
  const sourceOf = (service: string | undefined) => service && SERVICE_PREFIX + service;
  if (values.get("/messageType/0")?.startsWith("urn:message:")) {
    // A consumer sends from its queue's address, and any other code from a temporary one.
    const address = values.get("/sourceAddress") ?? "_bus_";
    const sender = address.includes("_bus_")
      ? values.get("/host/assembly")
      : address.split("?")[0]?.split("/").pop();
    return { name: "massTransit", typeField: "/messageType/0", source: sourceOf(sender) };
  }
  if (values.has("header:NServiceBus.EnclosedMessageTypes") && values.has("property:type")) {
    const source = sourceOf(values.get("header:NServiceBus.OriginatingEndpoint"));
    return { name: "nServiceBus", typeField: "property:type", source };
  }
  const hasData = [...values.keys()].some((field) => /^\/data(\/|$)/.test(field));
  return values.has(PATTERN) && hasData ? { name: "nestJs", typeField: PATTERN } : undefined;
}

/** The type that MassTransit or NServiceBus publishes to an exchange named `Namespace:Class`. */
export function typeOfExchange(framework: Framework["name"], exchange: string): string | undefined {
  if (!isClassExchange(exchange) || framework === "nestJs") return undefined;
  return framework === "massTransit" ? `urn:message:${exchange}` : exchange.replace(":", ".");
}

/** Whether MassTransit or NServiceBus has named an exchange after a class of the application. */
export function isClassExchange(name: string): boolean {
  return /^(?!(System|NServiceBus|MassTransit)\b)[A-Z][\w.]*:[A-Z]\w*$/.test(name);
}
