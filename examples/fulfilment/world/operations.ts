import type { Random } from "../seeded-random.ts";
import type { Company, Conditions } from "./conditions.ts";
import {
  CLOSED_MANIFEST_POSTCODE,
  DECLINED_CARD,
  ISSUER_DOWN_CARD,
  ISSUER_DOWN_MS,
  LOST_ANSWER_CARD,
  NO_REFUND_CARD,
  SECURE_CARD,
  SOLD_OUT_SKU,
  UNSERVED_POSTCODE,
} from "./special-values.ts";

/** A company's response: an HTTP status and a JSON body. */
export interface Answer {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

/** The input from which a company decides its response. */
export interface Request {
  readonly body: Readonly<Record<string, unknown>>;
  readonly conditions: Conditions;
  readonly random: Random;
  /** Time since the first request with this idempotency key. */
  readonly sinceFirstMs: number;
}

export interface Operation {
  readonly company: Company;
  readonly carryOut: (request: Request) => Answer;
}

/** The status of a request that will finish later. */
export const ACCEPTED = 202;

/** The simulated companies' operations, by URL path. */
export const OPERATIONS: ReadonlyMap<string, Operation> = new Map<string, Operation>([
  ["card/captures", { company: "card", carryOut: capture }],
  [
    "card/screenings",
    { company: "card", carryOut: () => ({ status: 200, body: { risk: "low" } }) },
  ],
  ["card/refunds", { company: "card", carryOut: refund }],
  ["warehouse/reservations", { company: "warehouse", carryOut: takeGoods("reservationId", "W") }],
  ["warehouse/releases", { company: "warehouse", carryOut: done("releaseId", "B") }],
  ["warehouse/parcels", { company: "warehouse", carryOut: takeGoods("parcelId", "P") }],
  ["carrier/labels", { company: "carrier", carryOut: done("labelId", "L") }],
  ["carrier/manifest-entries", { company: "carrier", carryOut: done("entryId", "E") }],
  ["carrier/manifest-removals", { company: "carrier", carryOut: removeFromManifest }],
  ["carrier/shipments", { company: "carrier", carryOut: ship }],
  ["carrier/pickups", { company: "carrier", carryOut: done("pickupId", "U") }],
  ["carrier/quotes", { company: "carrier", carryOut: done("tariff", "T") }],
  ["carrier/cancellations", { company: "carrier", carryOut: done("cancellationId", "X") }],
  ["mail/messages", { company: "mail", carryOut: done("messageId", "M") }],
]);

/** Whether a gateway loses the answer to this request, after the company has carried it out. */
export function isAnswerLost(path: string, body: Request["body"]): boolean {
  return path === "card/captures" && fieldOf(body.card, "number") === LOST_ANSWER_CARD;
}

function capture({ body, conditions, random, sinceFirstMs }: Request): Answer {
  const card = fieldOf(body.card, "number");
  if (card === ISSUER_DOWN_CARD && sinceFirstMs < ISSUER_DOWN_MS) {
    return refuse(503, "the issuer of the card does not answer");
  }
  if (card === DECLINED_CARD) return refuse(402, "card declined: insufficient funds");
  if (random() < conditions.declineRate) return refuse(402, "card declined: do not honour");
  if (card === SECURE_CARD) return { status: ACCEPTED, body: { action: "3-D Secure" } };
  return captured(random);
}

/** The answer of a capture that has succeeded. */
export function captured(random: Random): Answer {
  return accept("captureId", "C", random);
}

function refund({ body, random }: Request): Answer {
  if (fieldOf(body.card, "number") === NO_REFUND_CARD) {
    return refuse(409, "the card's account is closed, nothing can be refunded to it");
  }
  return accept("refundId", "R", random);
}

function takeGoods(idField: string, prefix: string): Operation["carryOut"] {
  return ({ body, random }) => {
    const lines: readonly unknown[] = Array.isArray(body.lines) ? body.lines : [];
    return lines.some((line) => fieldOf(line, "sku") === SOLD_OUT_SKU)
      ? refuse(409, `'${SOLD_OUT_SKU}' is sold out`)
      : accept(idField, prefix, random);
  };
}

function ship({ body, random }: Request): Answer {
  const postcode = fieldOf(body.address, "postcode");
  return postcode === UNSERVED_POSTCODE || postcode === CLOSED_MANIFEST_POSTCODE
    ? refuse(422, `postcode '${postcode}' is not served`)
    : accept("shipmentId", "S", random);
}

function removeFromManifest({ body, random }: Request): Answer {
  return fieldOf(body.address, "postcode") === CLOSED_MANIFEST_POSTCODE
    ? refuse(409, "the manifest is closed")
    : accept("removalId", "V", random);
}

function done(idField: string, prefix: string): Operation["carryOut"] {
  return ({ random }) => accept(idField, prefix, random);
}

function accept(idField: string, prefix: string, random: Random): Answer {
  const number = Math.floor(random() * 0x1000000).toString(16);
  return { status: 200, body: { [idField]: `${prefix}-${number.toUpperCase().padStart(6, "0")}` } };
}

function refuse(status: number, reason: string): Answer {
  return { status, body: { reason } };
}

function fieldOf(value: unknown, field: string): unknown {
  return typeof value === "object" && value !== null
    ? (value as Readonly<Record<string, unknown>>)[field]
    : undefined;
}
