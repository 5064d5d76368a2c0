import { describe, expect, it } from "vitest";
import { judgeVacuum } from "./check-growth.ts";

const REPORT = {
  kind: "transaction",
  name: "4242",
  user: "analyst",
  application: "pg_dump",
  transactions: 9_000,
  seconds: 95,
  deadRows: 12_000,
} as const;

describe("the vacuum check", () => {
  it("warns of a holder once the work queues have many dead rows, and says how to end it", () => {
    expect(judgeVacuum(REPORT)).toMatchObject({
      state: "warning",
      found: expect.stringContaining(
        "95 s by a transaction (process 4242, role analyst, application pg_dump)",
      ),
      mend: expect.stringContaining("pg_terminate_backend(4242)"),
    });
    expect(judgeVacuum({ ...REPORT, deadRows: 10 }).state).toBe("ok");
    expect(judgeVacuum({ ...REPORT, deadRows: 10, seconds: 4_000 }).state).toBe("warning");
  });

  it.each([
    ["prepared-transaction", "the prepared transaction 'one'"],
    ["replication-slot", "the replication slot 'one'"],
  ] as const)("names a %s", (kind, text) => {
    const { found } = judgeVacuum({ ...REPORT, kind, name: "one", seconds: null });
    expect(found).toContain(`9000 transactions by ${text}`);
  });
});
