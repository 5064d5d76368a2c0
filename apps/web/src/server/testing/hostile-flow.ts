import type { Envelope } from "@sagascope/core";
import { type HostileRequest, hostileRequest } from "@sagascope/core/internal/testing";
import type { Sql } from "@sagascope/core/postgres";
import { createMemoryEngine } from "@sagascope/core/testing";
import { SLICE, sized } from "../../../../../packages/core/src/testing/fixtures/soak.ts";
import { ingestEvents } from "../ingest/ingest-events.ts";
import { HOSTILE_NAMES, hostileProject } from "./hostile-project.ts";

/** The number of hostile requests shared by the ingest, dispatcher and console tests. */
export const HOSTILE_COUNT: number = sized(1_000, 100_000) / SLICE.count;
const SEED = 20_261_130;
const CHUNK = 500; // requests per chunk; small chunks are faster, because the in-memory store scans all of its data

/** A request, and the event endpoint's result for it. */
export interface HostileAnswer {
  readonly request: HostileRequest;
  readonly taken: readonly Envelope[];
  readonly error?: unknown;
}

/** Send the hostile requests through `ingestEvents`, yielding the results in chunks. */
export async function* ingestHostileRequests(): AsyncGenerator<readonly HostileAnswer[]> {
  const first = SLICE.index * HOSTILE_COUNT;
  for (let from = first; from < first + HOSTILE_COUNT; from += CHUNK) {
    const answers: HostileAnswer[] = [];
    for (let index = from; index < from + CHUNK; index += 1) {
      answers.push(await answerTo(hostileRequest(SEED, index, HOSTILE_NAMES)));
    }
    yield answers;
  }
}

async function answerTo(request: HostileRequest): Promise<HostileAnswer> {
  try {
    const sent = requestWith(request, "a-token");
    return { request, taken: await ingestEvents(acceptingStore, "commands", sent) };
  } catch (error) {
    return { request, taken: [], error };
  }
}

export function requestWith({ headers, body }: HostileRequest, token: string): Request {
  return new Request("http://x/api/events/commands", {
    method: "POST",
    headers: { ...headers, authorization: `Bearer ${token}` },
    body: body as BodyInit,
  });
}

/** A fake database that knows the token and the topic, and accepts every event. */
const acceptingStore: Sql = {
  async query<Row extends object>(operation: string): Promise<Row[]> {
    const rows: Readonly<Record<string, object>> = {
      "check api token": {
        id: "till",
        name: "till",
        scopes: ["ingest"],
        machines: [],
        topics: [],
        stale: false,
      },
      "find topic routing": { keyFrom: null, subscriptions: [{ type: "*", kind: "queue" }] },
      "publish events": { events: 1, deliveries: 1 },
    };
    const row = rows[operation];
    if (row === undefined) throw new Error(`unexpected database operation: ${operation}`);
    return [row as Row];
  },
};

/**
 * Publish the accepted envelopes to an in-memory engine, which uses the production planner, and run it until it is
 * idle.
 */
export async function dispatchHostile(taken: readonly Envelope[]) {
  const engine = createMemoryEngine(hostileProject);
  await engine.publish("commands", ...taken);
  const { ordered } = await engine.runUntilQuiet({ maxRounds: 1_000 });
  const waiting = await engine.inspect.deliveries();
  return { ordered, waiting, letters: await engine.inspect.letters() };
}
