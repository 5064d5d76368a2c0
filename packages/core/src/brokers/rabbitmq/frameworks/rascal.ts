import type { HeaderValue, RawMessage } from "../../../envelope/messages/raw-message.ts";
import { valueAt } from "../../../kernel/json-pointer.ts";
import { isBytes } from "../../../kernel/realm.ts";
import type { Failure } from "../../dead-letter-queue.ts";
import { countOf, textOf } from "../../raw-headers.ts";
import { headerValue, type Routing, shortString } from "../rabbitmq-deaths.ts";

/** The error that Rascal's `republish` and `forward` strategies record, and where the subscriber had received the message. */
export function rascalFailure(message: RawMessage): (Routing & Failure) | undefined {
  const rascal = headerValue(message, "rascal");
  const text = textOf(valueAt(rascal, "/error/message"));
  if (text === undefined) return undefined;
  const origin = textOf(valueAt(rascal, "/originalQueue"));
  const recovery = `/recovery/${origin?.replaceAll("~", "~0").replaceAll("/", "~1")}`;
  const count = (name: string): number => countOf(valueAt(rascal, `${recovery}/${name}`)) ?? 0;
  return {
    origin,
    error: { name: textOf(valueAt(rascal, "/error/code")) ?? "Error", message: text },
    attempts: count("republished") + count("forwarded") || undefined,
    exchange: shortString(valueAt(rascal, "/originalExchange")),
    routingKey: shortString(valueAt(rascal, "/originalRoutingKey")),
  };
}

/**
 * The `rascal` header without its error and recovery state. That state holds the attempt counts and the `immediateNack`
 * mark. The mark makes Rascal reject a message unprocessed unless `x-death` shows that it was dead-lettered since;
 * without the mark, a replay needs no `x-death`.
 */
export function withoutRascalFailure(header: HeaderValue): HeaderValue {
  const isTable = typeof header === "object" && header !== null && !Array.isArray(header);
  if (!isTable || isBytes(header)) return header;
  return Object.fromEntries(
    Object.entries(header).filter(([name]) => name !== "recovery" && name !== "error"),
  );
}
