import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createMessage, type Message } from "../../../../envelope/messages/message.ts";
import { MessageRejectedError } from "../../../../outbox/errors.ts";
import { createOutboxRelay } from "../../../../outbox/relay/outbox-relay.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../../testing/fixtures/postgres/test-database.ts";
import { createMemoryOutbox } from "../../../memory/outbox/memory-outbox.ts";
import { fromPgPool } from "../../sql.ts";
import { listDeadLetters } from "./list-dead-letters.ts";
import { outboxDeadLetters } from "./outbox-dead-letters.ts";
import { defineOutboxTable, type OutboxTableOptions } from "./outbox-table.ts";
import { outboxTableSql } from "./outbox-table-sql.ts";
import { postgresOutbox } from "./postgres-outbox.ts";
import { publishMessages } from "./publish-messages.ts";
import { setTimers } from "./set-timers.ts";
import { requeueDeadLetters, resolveDeadLetters } from "./settle-dead-letters.ts";

let database: TestDatabase;
let tables = 0;

beforeAll(async () => {
  database = await createTestDatabase({ migrated: false });
});
afterAll(() => database.drop());

const BY_MESSAGE = { by: "messageId" } as const;
const message = (id?: string) => createMessage({ topic: "orders", key: "k", body: {}, id });
const idsOf = (messages: readonly Message[]) => messages.map(({ id }) => id);

async function createTable(idType: OutboxTableOptions["idType"], hasLetterTable: boolean) {
  tables += 1;
  const deadLetterTable = hasLetterTable ? `dead_${tables}` : undefined;
  const table = defineOutboxTable({ table: `outbox_${tables}`, idType, deadLetterTable });
  await database.pool.query(outboxTableSql(table));
  const sql = fromPgPool(database.pool);
  /** Relay the due messages to a destination that accepts or rejects them all. */
  const relay = async (error?: Error): Promise<readonly Message[]> => {
    const seen: Message[] = [];
    const publish = (one: Message) => {
      seen.push(one);
      if (error !== undefined) throw error;
    };
    const storage = postgresOutbox(sql, table);
    await createOutboxRelay({ storage, publish, retry: () => 0, attemptsMax: 2 }).drain();
    return seen;
  };
  return { table, sql, relay, reject: () => relay(new MessageRejectedError("no")) };
}

describe.each([
  ["bigint", true],
  ["integer", false],
  ["uuid", false],
  ["text", true],
] as const)("message ids in a table with %s ids (dead-letter table: %s)", (idType, hasLetters) => {
  it("are those that the publisher chose, even if repeated, and otherwise those of the rows", async () => {
    const { table, sql, relay } = await createTable(idType, hasLetters);
    const messages = [message("o-1"), message("o-1"), message("a\0\ud800"), message()];
    const rowIds = await publishMessages(sql, table, [...messages, { ...message(), id: "o-2" }]);
    const ids = idsOf(await relay());
    expect(ids).toEqual(["o-1", "o-1", "a\\u0000\\ud800", expect.toBeOneOf([...rowIds]), "o-2"]);
  });

  it("stay the same through a retry, two requeues and two replays from a dead-letter source", async () => {
    const { table, sql, relay, reject } = await createTable(idType, hasLetters);
    await publishMessages(sql, table, [message("o-1")]);
    const ids = ["o-1", ...(await publishMessages(sql, table, [message()]))];
    expect(idsOf(await relay(new Error("no")))).toEqual(ids.flatMap((id) => [id, id]));
    const source = outboxDeadLetters(sql, table)("import");
    const replay = async () => {
      const reader = await source.open();
      const failed = await reader.read(new AbortController().signal);
      expect(failed.map(({ messageId }) => messageId)).toEqual(ids);
      await reader.ack();
      for (const one of failed) await (await source.planReplay(one.message, "orders", "m")).send();
    };
    const requeue = async () =>
      expect(await requeueDeadLetters(sql, table, ids, BY_MESSAGE)).toBe(2);
    for (const again of idType === "bigint" || idType === "uuid"
      ? [replay, requeue]
      : [requeue, replay]) {
      for (let times = 0; times < 2; times += 1) {
        await again();
        expect(idsOf(await reject())).toEqual(ids);
      }
    }
    const letters = await listDeadLetters(sql, table, { limit: 5 });
    expect(letters.map(({ messageId }) => messageId)).toEqual(ids.toReversed());
    expect(await resolveDeadLetters(sql, table, ["o-1", "unknown"], BY_MESSAGE)).toBe(1);
  });

  it("select their dead letters, without `by` unless they are numbers, as row ids do, after any number of failures", async () => {
    const { table, sql, reject } = await createTable(idType, hasLetters);
    await publishMessages(sql, table, [message("o-1"), message(), message()]);
    const received = idsOf(await reject());
    const hasNumbers = !["uuid", "text"].includes(idType);
    const byMessage = hasNumbers ? BY_MESSAGE : {};
    for (const id of [...received, ...received.toReversed()]) {
      expect(await requeueDeadLetters(sql, table, [id, "unknown"], byMessage)).toBe(1);
      expect(idsOf(await reject())).toEqual([id]);
    }
    const [last] = await listDeadLetters(sql, table, { limit: 1 });
    const rowId = idType === "uuid" ? last?.id.toUpperCase() : last?.id;
    expect(
      await requeueDeadLetters(sql, table, [rowId ?? ""], hasNumbers ? { by: "id" } : {}),
    ).toBe(1);
    expect(idsOf(await reject())).toEqual(["o-1"]);
    expect(await resolveDeadLetters(sql, table, received, byMessage)).toBe(3);
  });

  it("are not passed on when a consumer publishes a copy of a message or of its headers", async () => {
    const { table, sql, relay } = await createTable(idType, hasLetters);
    await publishMessages(sql, table, [message("o-1")]);
    const copies = (await relay()).flatMap((received) => [
      { ...received, topic: "audit" },
      createMessage({ topic: "mail", body: {}, headers: received.headers }),
    ]);
    const rowIds = await publishMessages(sql, table, copies);
    expect(idsOf(await relay()).toSorted()).toEqual(rowIds.toSorted());
  });

  it("differ between a timer in flight and the one that replaces it", async () => {
    const { table, sql, relay } = await createTable(idType, hasLetters);
    const timer = (id?: string) => ({
      ...createMessage({ topic: "t", body: {}, id }),
      timerId: "n",
    });
    await setTimers(sql, table, [timer()]);
    const claim = { owner: "a", limit: 1, leaseMs: 60_000, order: "strict" } as const;
    const [first] = await postgresOutbox(sql, table).claim(claim);
    await setTimers(sql, table, [timer()]);
    expect(new Set([first?.id, ...idsOf(await relay())]).size).toBe(2);
    await setTimers(sql, table, [timer("t-1")]);
    await setTimers(sql, table, [timer("t-2")]);
    expect(idsOf(await relay())).toEqual(["t-2"]);
  });
});

it.each([true, false])(
  "never confuses a row id with a message id (dead-letter table: %s)",
  async (hasLetters) => {
    for (const [options, selected, other] of [
      [{ by: "id" }, "2", "1"],
      [BY_MESSAGE, "1", "2"],
    ] as const) {
      const { table, sql, relay, reject } = await createTable("bigint", hasLetters);
      expect(await publishMessages(sql, table, [message("2"), message("1")])).toEqual(["1", "2"]);
      await reject();
      for (const settle of [requeueDeadLetters, resolveDeadLetters])
        await expect(settle(sql, table, ["1"])).rejects.toThrow(/^by must .* the number '1'/);
      expect(await resolveDeadLetters(sql, table, ["1"], options)).toBe(1);
      await expect(resolveDeadLetters(sql, table, ["1"])).rejects.toThrow("the number '1'");
      expect(await listDeadLetters(sql, table, { limit: 5 })).toMatchObject([{ messageId: other }]);
      expect(await requeueDeadLetters(sql, table, ["1"], options)).toBe(1);
      expect(idsOf(await relay())).toEqual([selected]);
      // The id of the requeued row now selects nothing, although the other dead letter has it as its other id.
      await expect(requeueDeadLetters(sql, table, ["1"])).rejects.toThrow("the number '1'");
      expect(await requeueDeadLetters(sql, table, ["1"], options)).toBe(0);
      await expect(
        requeueDeadLetters(sql, table, ["1"], { by: "message" as "id" }),
      ).rejects.toThrow("must be 'id' or 'messageId'");
    }
  },
);

it("without `by`, refuses a text that is one message's row and another's id", async () => {
  const { table, sql, reject } = await createTable("uuid", false);
  const [first = ""] = await publishMessages(sql, table, [message("o-1")]);
  await publishMessages(sql, table, [message(first), message("o-3")]);
  await reject();
  await expect(requeueDeadLetters(sql, table, [first, "o-3"])).rejects.toThrow(
    "fits the dead letters",
  );
  expect(await listDeadLetters(sql, table, { limit: 5 })).toHaveLength(3);
});

it("without `by`, takes a message's open dead letter rather than its resolved one", async () => {
  const { table, sql, reject } = await createTable("bigint", true);
  await publishMessages(sql, table, [message("o-1")]);
  await reject();
  await resolveDeadLetters(sql, table, ["o-1"]);
  await publishMessages(sql, table, [message("o-1")]);
  await reject();
  expect(await requeueDeadLetters(sql, table, ["o-1"])).toBe(1);
  expect(await listDeadLetters(sql, table, { limit: 5, withResolved: true })).toMatchObject([
    { id: "1" },
  ]);
});

it("the in-memory outbox delivers the same ids", async () => {
  const outbox = createMemoryOutbox();
  const [, rowId] = outbox.add([message("o-1"), message()]);
  const seen: Message[] = [];
  await createOutboxRelay({ storage: outbox.storage, publish: (one) => seen.push(one) }).drain();
  expect(idsOf(seen)).toEqual(["o-1", rowId]);
});
