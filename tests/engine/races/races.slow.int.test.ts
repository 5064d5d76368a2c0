import { env } from "node:process";
import type pg from "pg";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { IS_SOAK, SLICE } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { openPostgresBackend, type PostgresBackend } from "../simulation/postgres-backend.ts";
import { asSession } from "./gate.ts";
import { type Cell, judgeCells, keepPossible, listCells, type Verdict } from "./matrix.ts";
import { COMMANDS, WRITERS } from "./moves.ts";
import { openStage } from "./stage.ts";
import { TROUBLES } from "./troubles.ts";

const SAMPLE: readonly string[] = [
  "skipped refund / restart / late refund",
  "skipped refund / record / late refund",
  "refused refund / resume / record an earlier step across a hand-over",
  "unknown call / resolve undone / late success",
  "unknown call / replay / resolve kept across a hand-over",
  "unknown call in a child / lookup / late refusal",
  "unknown request / resolve no-effect / job to replay",
  "unknown request in a child / replay / late success",
  "unknown item / resolve / finding refused",
  "unknown item in a child / resolve kept / resolve undone across a hand-over",
  "unknown branch / replay / finding nothing",
  "answered call in a child / restart at the parent / late success",
  "found charge / resolve kept / resolve undone",
  "paused call / resume / finding refused",
  "paused call in a child / skip / finding applied",
  "cancelled paused call / replay / late success",
  "bug after a call in a child / resume / compensate at the parent",
  "bug after a request / replay / compensate across a hand-over",
  "pending call / retry / hint",
  "pending call / skip / pending call found applied",
  "pending call in a child / compensate at the parent / pending call found pending",
  "pending call past its deadline / resume / finding applied",
  "call with a follow-up / resolve no-effect / pending call found applied",
  "pending refund / retry / pending call found refused",
  "overdue refund / skip undone / pending call found applied",
  "paused request in a child / resume / compensate at the parent",
  "paused request in a child / resume at the parent / late refusal",
  "paused pivot / abandon pivot / late refusal",
  "retrying after the pivot / cancel / retry",
  "stopped after the pivot / resume / skip",
  "call in backoff / retry / timer",
  "overdue request in a child / compensate at the parent / timer",
  "refused refund in a child / skip kept / resume at the parent",
  "refused refund of an unknown call / skip no-effect / late refusal",
  "timed-out replay / resolve kept / late refused refund",
  "timed-out refund / resume / skip undone",
  "timed-out refund request / skip kept / late refund",
  "timed-out item refund / skip kept / late refused refund",
  "skipped refund request in a child / restart at the parent / late refund",
  "replayed refund request / restart / late refund",
  "skipped refund of a restarted saga / resolve undone / late refund",
  "completed order / undo / undo across a hand-over",
  "order completed by a skip / undo / late refusal",
  "paused call of defineSaga / compensate / late success",
  "paused item of defineSaga / resume / job to compensate",
  "paused pivot of defineSaga / compensate / finding refused",
  "pending call of defineSaga past its deadline / compensate / pending call found applied",
];

/** A regular expression for the names of cells, such as `^paused call / resume / `. */
const chosen = env.SAGASCOPE_TEST_RACES;
const isSample = chosen === undefined && !IS_SOAK;
const isWanted = ({ name }: Cell): boolean =>
  isSample ? SAMPLE.includes(name) : new RegExp(chosen ?? "").test(name);

describe("a repair that crosses another writer ends as if one had followed the other", () => {
  const verdicts: Verdict[] = [];
  let backend: PostgresBackend;
  let session: pg.Pool;
  beforeAll(async () => {
    backend = await openPostgresBackend();
    session = asSession(backend.openPool(1));
  });
  afterAll(() => backend.close());

  const troubles = TROUBLES.filter((_, at) => at % SLICE.count === SLICE.index);
  for (const trouble of troubles) {
    const wanted = listCells(trouble).filter(isWanted);
    if (wanted.length === 0) continue;
    it(trouble.name, async () => {
      const stage = await openStage(backend, session, trouble);
      const judged = await keepPossible(stage, trouble, wanted)
        .then((cells) => judgeCells(stage, trouble, cells))
        .finally(stage.close);
      verdicts.push(...judged);
      expect(judged.flatMap(({ violations }) => violations).join("\n")).toBe("");
      if (chosen === undefined) expect(judged).not.toEqual([]);
    }, 1_800_000);
  }

  it("has raced every state, command and writer, at the port and inside a transaction", () => {
    const raced = verdicts.filter(({ races }) => races.length > 0).map(({ cell }) => cell);
    expect(raced).not.toEqual([]);
    if (chosen !== undefined) return;
    const found = raced.flatMap(({ name, moves, writer }) => [
      name,
      name.replace(/( in a child)? \/.*/, ""),
      moves[0].kind,
      moves[1].kind,
      writer,
    ]);
    const kinds = [...COMMANDS, ...WRITERS].map(({ kind }) => kind);
    // A slice requires its own states and sample cells. The whole sample has every kind, so the slices together do too.
    const required = [
      ...SAMPLE.filter((cell) => troubles.some(({ name }) => cell.startsWith(`${name} / `))),
      ...troubles.map(({ name }) => name.replace(" in a child", "")),
      ...(SLICE.count > 1
        ? []
        : [...SAMPLE, ...kinds, "job", "command", "relative's command", "hand-over"]),
    ];
    expect(required.filter((one) => !found.includes(one))).toEqual([]);
    expect(verdicts.some(({ races }) => races.some(({ isInside }) => isInside))).toBe(true);
  });
});
