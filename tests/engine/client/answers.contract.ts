import { describe, expect, it } from "vitest";
import { assign, createMachine } from "xstate";
import type { Client } from "../../../packages/core/src/client/client.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";

export const DAY_MS = 86_400_000;
export const WAIT = { waitMs: 20_000 };

/** The calls of the step `issue`, which end when a test releases them. */
const issuing = new Map<string, () => void>();

const booking = defineSaga("booking")
  .waitFor("approval", { event: "APPROVE", timeoutMs: DAY_MS })
  .waitFor("payment", { event: "PAID", timeoutMs: DAY_MS, compensate: async () => undefined })
  .machine();

const ticket = defineSaga("ticket")
  .step("issue", {
    pivot: true,
    invoke: ({ subject }) => new Promise<void>((resolve) => void issuing.set(subject, resolve)),
  })
  .waitFor("boarding", { event: "BOARD" })
  .machine();

const door = createMachine({
  id: "door",
  context: { knocks: 0 },
  initial: "closed",
  states: {
    closed: {
      on: {
        KNOCK: { actions: assign({ knocks: ({ context }) => context.knocks + 1 }) },
        OPEN: { guard: ({ event }) => event.code === 1, target: "open" },
        KICK: {
          guard: () => {
            throw new Error("a bug");
          },
          target: "open",
        },
      },
    },
    open: { type: "final" },
  },
});

export const answersProject = defineProject({
  name: "answers",
  machines: [
    booking,
    ticket,
    fromXState(door, { attemptsMax: 1 }),
    fromXState(createMachine({ ...door.config, id: "gate" }), {
      dedupKey: ({ data }) => Object(data).visitor,
    }),
  ],
});

/** A client of an engine that runs {@link answersProject}. */
export interface AnswersSetup {
  readonly client: Client;
  /** The `resolution` of each of a subject's dead letters, or "open". */
  letters(subject: string): Promise<readonly string[]>;
}

const refused = (reason: string) => ({ code: "EVENT_REFUSED", reason });
const TAKEN = { status: "taken" };
const PENDING = { status: "pending" };

/** What `send`, `cancel` and `undo` answer, on any client. */
export function describeAnswers(name: string, setUp: () => AnswersSetup): void {
  describe(`the answers of ${name}`, () => {
    const started = async (machine: string, subject: string): Promise<AnswersSetup> => {
      await setUp().client.start(machine, subject, {});
      return setUp();
    };

    it("reports a send as pending unless it waits", async () => {
      const { client } = await started("door", "plain");
      expect(await client.send("door", "plain", { type: "KNOCK" })).toEqual(PENDING);
      expect(await client.send("door", "plain", { type: "KNOCK" }, WAIT)).toEqual(TAKEN);
      expect((await client.get("door", "plain"))?.context).toEqual({ knocks: 2 });
    });

    it("reports a timely cancellation as taken, also when it is repeated", async () => {
      const { client, letters } = await started("booking", "timely");
      for (const _ of [1, 2])
        expect(await client.cancel("booking", "timely", { id: "c", ...WAIT })).toEqual(TAKEN);
      expect(await letters("timely")).toEqual([]);
    });

    it("refuses to cancel a completed saga, even without waiting", async () => {
      const { client, letters } = await started("booking", "late");
      for (const type of ["APPROVE", "PAID"]) await client.send("booking", "late", { type });
      await client.result("booking", "late");
      for (const options of [{}, { waitMs: 0 }])
        await expect(client.cancel("booking", "late", options)).rejects.toMatchObject(
          refused("too_late"),
        );
      expect(await letters("late")).toEqual([]);
    });

    it("undoes a completed saga, and refuses to undo any other machine", async () => {
      const { client, letters } = await started("booking", "undone");
      for (const type of ["APPROVE", "PAID"]) await client.send("booking", "undone", { type });
      await client.result("booking", "undone");
      for (const _ of [1, 2]) expect(await client.undo("booking", "undone", WAIT)).toEqual(TAKEN);
      await expect(client.result("booking", "undone")).rejects.toMatchObject({
        reason: "cancelled",
      });
      await client.start("door", "undone");
      await expect(client.undo("door", "undone", WAIT)).rejects.toMatchObject(
        refused("unknown_event"),
      );
      expect(await letters("undone")).toEqual(["refused"]);
    });

    it("resolves the dead letter of a refused cancellation, each time that it is repeated", async () => {
      const { client, letters } = await started("door", "fixed");
      for (const _ of [1, 2]) {
        await expect(client.cancel("door", "fixed", { id: "c", ...WAIT })).rejects.toMatchObject(
          refused("unknown_event"),
        );
        expect(await letters("fixed")).toEqual(["refused"]);
      }
    });

    it("resolves the dead letter of a refused event only if it has no id", async () => {
      const { client, letters } = await started("door", "ended");
      await client.send("door", "ended", { type: "OPEN", code: 1 });
      const knock = (by: string, id?: string) =>
        client.send("door", "ended", { type: "KNOCK", by }, { ...WAIT, ...(id && { id }) });
      await expect(knock("a")).rejects.toMatchObject(refused("unused_event"));
      expect(await letters("ended")).toEqual(["refused"]);
      await expect(knock("b", "k")).rejects.toMatchObject(refused("unused_event"));
      expect(await letters("ended")).toEqual(["refused", "open"]);
    });

    it("leaves an event's dead letter open if a refused cancellation has the same id", async () => {
      const { client, letters } = await started("door", "shared");
      const options = { id: "shared", ...WAIT };
      await expect(client.send("door", "shared", { type: "RING" }, options)).rejects.toThrow();
      await expect(client.cancel("door", "shared", options)).rejects.toThrow();
      expect(await letters("shared")).toContain("open");
    });

    it("leaves the dead letter of a refused event open if its wait has a compensation", async () => {
      const { client, letters } = setUp();
      for (const type of ["APPROVE", "PAID"])
        await expect(
          client.send("booking", "absent", { type, cents: 5 }, WAIT),
        ).rejects.toMatchObject(refused("no_instance"));
      expect(await letters("absent")).toEqual(["refused", "open"]);
    });

    it("reports an early event with an id as pending, and keeps it", async () => {
      const { client } = setUp();
      const options = { id: "early", ...WAIT };
      expect(await client.send("door", "early", { type: "KNOCK" }, options)).toEqual(PENDING);
      await client.start("door", "early", {});
      expect(await client.send("door", "early", { type: "KNOCK" }, WAIT)).toEqual(TAKEN);
      expect((await client.get("door", "early"))?.context).toEqual({ knocks: 2 });
    });

    it("refuses an event whose guard is false", async () => {
      const { client, letters } = await started("door", "locked");
      await expect(
        client.send("door", "locked", { type: "OPEN", code: 2 }, WAIT),
      ).rejects.toMatchObject(refused("ignored"));
      expect(await letters("locked")).toEqual([]);
    });

    it("reports an event whose guard throws as pending, because its replay may take it", async () => {
      const { client, letters } = await started("door", "buggy");
      expect(await client.send("door", "buggy", { type: "KICK" }, WAIT)).toEqual(PENDING);
      expect(await letters("buggy")).toEqual(["open"]);
    });

    it("answers a machine with its own dedupKey, and each of concurrent callers", async () => {
      const { client } = await started("gate", "busy");
      const send = (event: { type: string }) =>
        client.send("gate", "busy", event, WAIT).then(
          ({ status }) => status,
          ({ reason }) => reason,
        );
      const knock = { type: "KNOCK", visitor: "a" };
      const wrongCode = { type: "OPEN", visitor: "b", code: 2 };
      expect(await Promise.all([knock, wrongCode, knock].map(send))).toEqual([
        "taken",
        "ignored",
        "taken",
      ]);
      expect((await client.get("gate", "busy"))?.context).toEqual({ knocks: 1 });
    });

    it("reports a cancellation as pending while a pivot runs, and refuses one after it", async () => {
      const { client } = await started("ticket", "pivot");
      expect(await client.cancel("ticket", "pivot", WAIT)).toEqual(PENDING);
      await expect.poll(() => issuing.has("pivot")).toBe(true);
      issuing.get("pivot")?.();
      issuing.delete("pivot");
      await client.step("ticket", "pivot", "issue");
      await expect(client.cancel("ticket", "pivot", WAIT)).rejects.toMatchObject(
        refused("too_late"),
      );
    });

    it("rejects an invalid waitMs", async () => {
      await expect(setUp().client.cancel("door", "any", { waitMs: -1 })).rejects.toThrow("waitMs");
    });
  });
}
