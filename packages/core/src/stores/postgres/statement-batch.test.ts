import { describe, expect, it } from "vitest";
import { createStatementBatch } from "./statement-batch.ts";

const ONE = [{ operation: "one", text: "SELECT 1", values: [] }];
const ANSWER = { resolve: () => undefined, reject: () => undefined };

describe("a batch on a pool with a query timeout", () => {
  it("clears the timeout's timer on both success and error", () => {
    let stopped = 0;
    const stop = () => {
      stopped += 1;
    };
    const batch = () => Object.assign(createStatementBatch(ONE, ANSWER), { callback: stop });
    batch().handleReadyForQuery();
    batch().handleError(new Error("refused"));
    expect(stopped).toBe(2);
  });
});
