import { describe, expect, it, onTestFinished } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Priority } from "../../../packages/core/src/kernel/priority.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { seededRandom } from "../../../packages/core/src/testing/fixtures/inputs/error-texts.ts";
import {
  commitOf,
  effectWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  CONTRACT_LEASE_MS,
  contractBench,
  type EngineContractOptions,
  joinAs,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const PRIORITIES = ["low", "low", undefined, undefined, undefined, "high"] as const;
const PAGE = 20;

const eventOf = (subject: string, sagascopepriority?: Priority, data: unknown = {}) =>
  createEnvelope({ type: "order.place", subject, data, extensions: { sagascopepriority } });

/** How stores order work by its priority. */
export function prioritiesContract(options: EngineContractOptions): void {
  describe("priorities", () => {
    const bench = contractBench(options);
    const callOf = (subject: string, priority?: Priority) => {
      const write = effectWrite("charge");
      return commitOf(subject, [], { effects: [{ ...write, call: { ...write.call, priority } }] });
    };

    it.each([
      [1, 100],
      [2, 100],
      [3, 30],
      [4, 5],
    ])(
      "fill pages by priority and keep each subject's order, with seed %i and %i subjects",
      async (seed, subjectCount) => {
        const { under, stores, fences, read } = bench();
        const random = seededRandom(Math.imul(seed, 0x9e3779b1));
        const events = Array.from({ length: 100 }, (_, index) =>
          eventOf(
            `o-${index % subjectCount}`,
            PRIORITIES[Math.floor(random() * PRIORITIES.length)],
          ),
        );
        await under.publish("commands", events);
        const all = await read();
        expect(all.map(({ priority }) => priority)).toEqual(
          events.map(({ extensions }) => extensions.sagascopepriority),
        );
        const exceptIds: string[] = [];
        while (exceptIds.length < all.length) {
          const waiting = all.filter(({ id }) => !exceptIds.includes(id));
          const page = await stores.lanes.readDeliveries({
            shards: fences,
            exceptIds,
            limit: PAGE,
          });
          const ids = page.map(({ id }) => id);
          const isRead = ({ id }: { readonly id: string }): boolean => ids.includes(id);
          expect(waiting.filter(isRead).map(({ id }) => id)).toEqual(ids);
          expect(ids).toHaveLength(PAGE);
          expect(waiting.slice(0, PAGE / 10).every(isRead)).toBe(true);
          const overtaken = waiting.filter(
            (one, at) =>
              !isRead(one) &&
              waiting.slice(at).some((later) => isRead(later) && later.subject === one.subject),
          );
          expect(overtaken).toEqual([]);
          const byPriority = ["high", undefined, "low"].flatMap((priority) =>
            waiting.slice(PAGE / 10).filter((one) => one.priority === priority),
          );
          // Earlier events of a subject take up room too.
          const certainCount = subjectCount === all.length ? PAGE - PAGE / 10 : 1;
          if (subjectCount > 5) expect(byPriority.slice(0, certainCount).every(isRead)).toBe(true);
          exceptIds.push(...ids);
        }
      },
    );

    it("decide which calls an open gate releases, but not which call probes a closed one", async () => {
      const { under, stores, shards } = bench();
      const gate = { target: "service:order/charge", part: "" };
      const release = async (state: object) => {
        const before = (await stores.gates.read()).gates[0]?.state;
        await stores.gates.update([{ ...gate, before, state, releases: 1 }]);
        return (await stores.effects.claimEffects(shards, 10)).map(({ subject }) => subject);
      };
      await release({ closedAtMs: 1 });
      for (const [at, priority] of (["low", "low", undefined, "high"] as const).entries()) {
        for (const { id, token } of (await stores.lanes.commit([callOf(`o-${at}`, priority)]))
          .effects)
          await stores.gates.park({
            id,
            token,
            gate,
            targets: [],
            errors: [],
            isWithdrawn: false,
            deadlineInMs: 60_000,
          });
        await under.passTime(1);
      }
      const released = [];
      for (const state of [{ closedAtMs: 1 }, {}, {}, {}]) released.push(...(await release(state)));
      expect(released).toEqual(["o-0", "o-3", "o-2", "o-1"]);
    });
  });

  it("a delivery's priority comes from its route, or else its event, but not from the event's data", async () => {
    const chart = { id: "routed", initial: "open", states: { open: { on: { GO: "open" } } } };
    const route = { type: "order.place", machine: "routed", event: "GO" };
    const project = defineProject({
      name: "shop",
      machines: [{ chart, logic: {} }],
      routes: [
        { ...route, topic: "batch", priority: "low" },
        { ...route, topic: "plain" },
      ],
    });
    const under = await options.makeStores({
      project,
      leaseMs: CONTRACT_LEASE_MS,
      effectLeaseMs: CONTRACT_LEASE_MS,
    });
    onTestFinished(() => under.close());
    const { stores, fences } = await joinAs(under, "worker");
    await under.publish("batch", [eventOf("a"), eventOf("b", "high")]);
    await under.publish("plain", [
      eventOf("c", "high", { nul: "\0" }),
      eventOf("d", undefined, { sagascopepriority: "high" }),
    ]);
    const found = await stores.lanes.readDeliveries({ shards: fences, exceptIds: [], limit: 10 });
    expect(found.map(({ priority }) => priority)).toEqual(["low", "low", "high", undefined]);
  });
}
