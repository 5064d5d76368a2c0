import type { World } from "../world/world.ts";

/** A `fetch` that calls the simulated external services in this process, skipping their simulated latency. */
export function worldFetch(world: World): typeof fetch {
  return async (input, init) => {
    const path = new URL(String(input)).pathname.slice(1);
    const key = new Headers(init?.headers).get("idempotency-key") ?? "";
    const answer = world.call(path, key, JSON.parse(String(init?.body)));
    const headers = answer.status === 503 ? { "retry-after": "1" } : undefined;
    return Response.json(answer.body, { status: answer.status, headers });
  };
}
