import fc from "fast-check";
import { expect, it } from "vitest";
import type { RecentMessages } from "../ports/intake-store.ts";
import { judgeSightings, type Sighting } from "./recent-messages.ts";

const MINUTE_MS = 60_000;

function openStore(prefetch: number) {
  let recent: RecentMessages | undefined;
  let ids = 0;
  return (channelId: string, digest: string, more: Partial<Sighting> = {}, nowMs = 0) => {
    const sighting = { digest, eventId: `e-${ids++}`, isRedelivery: false, channelId, prefetch };
    const judged = judgeSightings(recent, [{ ...sighting, ...more }], nowMs);
    recent = JSON.parse(JSON.stringify(judged.recent));
    return judged.verdicts[0]?.kind;
  };
}
const again = { isRedelivery: true };

it("suspects only a redelivery that equals one of a channel's last prefetch messages", () => {
  const store = openStore(2);
  expect(["a", "b", "c", "c"].map((digest) => store("1", digest))).toEqual(Array(4).fill("new"));
  const verdicts = ["b", "c", "c", "c"].map((digest) => store("2", digest, again));
  expect(verdicts).toEqual(["new", "suspect", "suspect", "new"]);
});

it("remembers a lost channel through any outage, and for a while after its successor has stored others", () => {
  const store = openStore(2);
  const laterMs = 10_000 * MINUTE_MS;
  for (const digest of ["a", "b"]) store("1", digest);
  for (const digest of ["c", "d", "e"]) store("2", digest, {}, laterMs);
  expect(store("2", "a", again, laterMs + MINUTE_MS)).toBe("suspect");
  store("2", "f", {}, laterMs + 30 * MINUTE_MS);
  expect(store("2", "b", again, laterMs + 30 * MINUTE_MS)).toBe("new");
});

it("stores nothing twice when a commit's reply is lost", () => {
  const store = openStore(1);
  store("1", "a");
  const retried = { ...again, eventId: "same" };
  expect([store("2", "a", retried), store("2", "a", retried)]).toEqual(["suspect", "stored"]);
});

it("never processes more copies than were sent, wherever channels break", () => {
  const steps = fc.array(fc.constantFrom("store", "store", "ack", "break"), { size: "large" });
  const bodies = fc.array(fc.constantFrom("a", "b", "c"), { minLength: 1 });
  fc.assert(
    fc.property(bodies, steps, fc.integer({ min: 1, max: 3 }), (sent, planned, prefetch) => {
      const store = openStore(prefetch);
      const queue = sent.map((digest) => ({ digest, isRedelivery: false }));
      const outcomes: string[] = [];
      let [channel, unacked] = [0, 0];
      for (const step of [...planned, ...sent.flatMap(() => ["store", "ack"])]) {
        const next = queue[unacked];
        if (step === "store" && next !== undefined && unacked < prefetch) {
          outcomes.push(`${next.digest} ${store(String(channel), next.digest, next)}`);
          unacked++;
        } else if (step === "ack" && unacked > 0) {
          queue.shift();
          unacked--;
        } else if (step === "break") {
          for (const message of queue.slice(0, prefetch)) message.isRedelivery = true;
          [channel, unacked] = [channel + 1, 0];
        }
      }
      for (const digest of new Set(sent)) {
        const copies = sent.filter((one) => one === digest).length;
        const count = (kind: string) =>
          outcomes.filter((one) => one === `${digest} ${kind}`).length;
        expect(count("new")).toBeLessThanOrEqual(copies);
        expect(count("new") + count("suspect")).toBeGreaterThanOrEqual(copies);
      }
    }),
  );
});
