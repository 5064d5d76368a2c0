import { describe, expect, it, vi } from "vitest";
import { MissingExtraError } from "../kernel/errors.ts";
import { silentLogger } from "../kernel/logger.ts";
import type { AlertReading } from "./alert-rule.ts";
import type { AlertStore, ClaimedNotice } from "./alert-store.ts";
import { HostNotAllowedError, NoticeRejectedError, ReceiverStatusError } from "./sending/errors.ts";
import { beginAlertEvaluation, outcomeOfFailure, RETRY_DELAYS_MS } from "./watch-alerts.ts";

describe("a notification that could not be sent", () => {
  it("is retried with increasing delays", () => {
    const delays = RETRY_DELAYS_MS.map((_delay, at) => {
      const outcome = outcomeOfFailure(at + 1, "no");
      return outcome.kind === "again" ? outcome.delayMs : 0;
    });
    expect(delays).toEqual(RETRY_DELAYS_MS);
    expect(delays).toEqual([...delays].sort((one, other) => one - other));
  });

  it("is abandoned after the last retry", () => {
    expect(outcomeOfFailure(RETRY_DELAYS_MS.length + 1, "no")).toEqual({
      kind: "gave up",
      error: "no",
    });
  });
});

describe("an alert evaluation", () => {
  const letters = (subject: string): AlertReading => ({ signal: "new-letter", subject, value: 1 });

  it("does not wait for channels: while one channel hangs, the next evaluation still raises and sends alerts", async () => {
    const { store, due, settled } = fakeStore();
    let answer = (): void => undefined;
    const never = new Promise<void>((resolve) => {
      answer = resolve;
    });
    const told: string[] = [];
    const options = {
      store,
      owner: "one",
      logger: silentLogger,
      send: async (_channel: unknown, _message: unknown, noticeId: string) => {
        if (noticeId === "slow") await never;
        told.push(noticeId);
      },
    };

    due.push(notice("slow"));
    const first = await beginAlertEvaluation(options);
    due.push(notice("quick"));
    const second = await beginAlertEvaluation(options);
    await second.sending;

    expect([first.changes, second.changes]).toEqual([1, 1]);
    expect(told).toEqual(["quick"]);
    answer();
    await first.sending;
    expect(told).toEqual(["quick", "slow"]);
    expect(settled).toEqual(["quick", "slow"]);
  });

  it("leaves a notification to other processes, with the reason, if its channel's secrets cannot be decrypted", async () => {
    const { store, due } = fakeStore();
    const settleNotice = vi.fn(store.settleNotice);
    const problem = "its secrets cannot be decrypted";
    due.push({ ...notice("1"), channel: undefined, problem });
    const options = { store: { ...store, settleNotice }, owner: "w", logger: silentLogger };
    await (await beginAlertEvaluation({ ...options, send: async () => undefined })).sending;
    expect(settleNotice).toHaveBeenCalledWith("1", {
      kind: "again",
      error: problem,
      delayMs: 60_000,
      isLeftToOthers: true,
    });
  });

  it.each([
    [new MissingExtraError("nodemailer"), { delayMs: 60_000, isLeftToOthers: true }],
    [new HostNotAllowedError("private"), { delayMs: 60_000, isLeftToOthers: true }],
    [new NoticeRejectedError("invalid"), { kind: "gave up" }],
    [new ReceiverStatusError("pager", 429, "120"), { delayMs: 120_000 }],
    [new ReceiverStatusError("pager", 429, "0"), { delayMs: 5_000 }],
    [new ReceiverStatusError("pager", 503, "soon"), { delayMs: 5_000 }],
    [
      new ReceiverStatusError("pager", 503, "Fri, 01 Jan 2100 00:00:00 GMT"),
      { delayMs: 3_600_000 },
    ],
  ])("records %s as %j", async (error, outcome) => {
    const { store, due } = fakeStore();
    const settleNotice = vi.fn(store.settleNotice);
    due.push(notice("1"));
    const options = { store: { ...store, settleNotice }, owner: "w", logger: silentLogger };
    await (await beginAlertEvaluation({ ...options, send: () => Promise.reject(error) })).sending;
    expect(settleNotice).toHaveBeenCalledWith("1", {
      kind: "again",
      error: error.message,
      ...outcome,
    });
  });

  function notice(id: string): ClaimedNotice {
    const message = { kind: "raised", rule: "r", summary: "s", raisedAt: "2026-08-21T12:00:00Z" };
    const channel = { kind: "slack", url: "https://example.com" } as const;
    return {
      id,
      channelId: "c",
      attempts: 1,
      message,
      channel,
      problem: undefined,
    } as ClaimedNotice;
  }

  /** A store whose readings gain one subject at each evaluation. */
  function fakeStore() {
    const due: ClaimedNotice[] = [];
    const settled: string[] = [];
    let looks = 0;
    const rule = { id: "r", name: "r", signal: "new-letter", threshold: 1, enabled: true } as const;
    const store: AlertStore = {
      lead: async () => true,
      resign: async () => undefined,
      rules: async () => [{ ...rule, machineId: undefined, channels: ["c"], quiet: undefined }],
      readings: async () => {
        looks += 1;
        return [letters(`machine-${looks}`)];
      },
      incidents: async () => [],
      owners: async () => new Map(),
      open: async () => [],
      apply: async () => undefined,
      claimNotices: async () => due.splice(0),
      settleNotice: async (id) => void settled.push(id),
      forget: async () => 0,
    };
    return { store, due, settled };
  }
});
