import { intBetween, type Random, seededRandom } from "../seeded-random.ts";
import { type Call, type CallRecord, createCallLog } from "./call-log.ts";
import {
  type Company,
  type Conditions,
  changeConditions,
  usualConditions,
  type WorldConditions,
} from "./conditions.ts";
import { ACCEPTED, type Answer, captured, isAnswerLost, OPERATIONS } from "./operations.ts";
import { isInOutage } from "./outages.ts";
import { SEARCH_LAG_MS } from "./special-values.ts";

/** A response and its simulated latency. */
export interface TimedAnswer extends Answer {
  readonly afterMs: number;
}

/** A simulation of the external companies that the shop depends on. */
export interface World {
  /** Call a company's operation. It takes effect immediately; only the response is delayed. */
  call(path: string, key: string, body: Readonly<Record<string, unknown>>): TimedAnswer;
  conditions(): WorldConditions;
  /** @throws {InvalidConditionsError} if the change is invalid */
  change(change: unknown): WorldConditions;
  /** The calls so far, oldest first, optionally filtered by order. */
  calls(order?: string): readonly CallRecord[];
}

/** Notified about the payments that need their customer's confirmation, and about booked pickups. */
export interface WorldListener {
  onPending?(order: string): void;
  onConfirmed?(order: string, key: string): void;
  onPickupBooked?(shipmentId: string): void;
}

/**
 * Create the simulation. Its random faults are determined by `seed`, so that a given idempotency key always has the
 * same outcome. `nowMs` is a monotonic clock in milliseconds.
 */
export function createWorld(
  seed: number,
  calm: boolean,
  nowMs: () => number,
  listener: WorldListener = {},
): World {
  const startedMs = nowMs();
  const log = createCallLog();
  const unconfirmed = new Map<string, Call>();
  let conditions = usualConditions(calm);

  function isDown(company: Company): boolean {
    const { down, outagesPerHour } = conditions[company];
    return down || isInOutage(seed, company, nowMs() - startedMs, outagesPerHour);
  }

  /** The stored response to a capture. */
  function searchCapture(key: string): TimedAnswer {
    if (isDown("card")) return { ...unavailable("card"), afterMs: 0 };
    const { answer, isAnswerLost: lags, firstMs = 0 } = log.find("card/captures", key) ?? {};
    const isListed = answer !== undefined && !(lags && nowMs() - firstMs < SEARCH_LAG_MS);
    return isListed ? { ...answer, afterMs: 0 } : refused(404, "no capture has this key");
  }

  /** The customer passes 3-D Secure, which finishes the order's capture. */
  function confirmCapture(order: string): TimedAnswer {
    const call = unconfirmed.get(order);
    if (call === undefined)
      return refused(404, "no payment of this order waits for a confirmation");
    unconfirmed.delete(order);
    call.answer = captured(seededRandom(seed, "confirmation", call.key));
    listener.onConfirmed?.(order, call.key);
    return { ...call.answer, afterMs: 0 };
  }

  return {
    call(path, key, body) {
      if (path === "card/capture-searches") return searchCapture(key);
      if (path === "card/confirmations") return confirmCapture(String(body.order));
      const operation = OPERATIONS.get(path);
      if (operation === undefined) return refused(404, `'${path}' is nothing the world can do`);
      if (key === "") return refused(400, "the Idempotency-Key header is missing");
      const { company } = operation;
      const now = conditions[company];
      const call = log.count(path, key, String(body.order ?? ""), nowMs());
      const random = seededRandom(seed, path, key, call.requests);
      const latencyMs = latencyOf(random, now);
      const fault = call.answer === undefined ? drawFault(random, now) : undefined;
      const sinceFirstMs = nowMs() - call.firstMs;
      const answer =
        isDown(company) || fault === "fails"
          ? unavailable(company)
          : (call.answer ?? operation.carryOut({ body, conditions: now, random, sinceFirstMs }));
      if (path === "carrier/pickups" && answer.status < 400 && call.answer === undefined)
        listener.onPickupBooked?.(call.order);
      if (answer.status < 500) call.answer = answer;
      if (answer.status === ACCEPTED && !unconfirmed.has(call.order)) {
        unconfirmed.set(call.order, call);
        listener.onPending?.(call.order);
      }
      call.isAnswerLost = isAnswerLost(path, body);
      const sent = call.isAnswerLost ? refused(504, "gateway timeout") : answer;
      call.lastStatus = sent.status;
      return { ...sent, afterMs: fault === "hangs" ? now.hangMs : latencyMs };
    },
    conditions: () => conditions,
    change(change) {
      conditions = changeConditions(conditions, change);
      return conditions;
    },
    calls: (order) => log.list(order),
  };
}

function latencyOf(random: Random, { latencyMinMs, latencyMaxMs }: Conditions): number {
  return intBetween(random, latencyMinMs, Math.max(latencyMinMs, latencyMaxMs));
}

/**
 * Draw a random fault for a request. Only used until the call's work has been done; repeated requests after that never
 * fail.
 */
function drawFault(random: Random, { failRate, hangRate }: Conditions) {
  const luck = random();
  if (luck < failRate) return "fails";
  return luck < failRate + hangRate ? "hangs" : undefined;
}

function unavailable(company: string): Answer {
  return { status: 503, body: { reason: `${company} is not available` } };
}

function refused(status: number, reason: string): TimedAnswer {
  return { status, body: { reason }, afterMs: 0 };
}
