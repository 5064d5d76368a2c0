import { describe, expect, it } from "vitest";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { translatePgError } from "./pg-errors.ts";

const throughPrisma = (originalCode: string) => ({
  code: "P2010",
  meta: { driverAdapterError: { cause: { originalCode } } },
});

describe("translatePgError", () => {
  it("reports an unforeseen error as an outage, with its reason", () => {
    expect(translatePgError("load work", new Error("boom"))).toMatchObject({
      code: "STORE_UNAVAILABLE",
      message: "load work: the store is unavailable (boom)",
    });
  });

  it.each([
    ["pg: admin shutdown", { code: "57P01" }],
    ["pg: connection refused", { code: "ECONNREFUSED" }],
    ["pg: DNS failure", { code: "EAI_AGAIN" }],
    ["pg: host unreachable", { code: "EHOSTUNREACH" }],
    ["pg: the disk failed", { code: "58030" }],
    ["pg: a primary that became a standby", { code: "25006" }],
    ["pg: connection lost while waiting", new Error("Connection terminated unexpectedly")],
    ["pg: lock timeout", { code: "55P03" }],
    ["pg: no replica identity", { code: "55000" }],
    ["pg: idle transaction ended", { code: "25P03" }],
    ["pg: rotated password", { code: "28P01" }],
    ["pg: revoked privilege", { code: "42501" }],
    ["pg: table missing during a restore", { code: "42P01" }],
    ["pg: prepared statement lost by a pooler", { code: "26000" }],
    ["pg: corrupt index", { code: "XX002" }],
    ["pg: exhausted sequence", { code: "2200H" }],
    ["pg: wraparound protection", { code: "54000", routine: "GetNewTransactionId" }],
    ["pg: expired certificate", { code: "CERT_HAS_EXPIRED" }],
    ["not an error object", "boom"],
    ["Prisma: deadlock", throughPrisma("40P01")],
  ])("reports an outage as StoreUnavailableError (%s)", (_case, error) => {
    const translated = translatePgError("load work", error);
    expect(translated).toBeInstanceOf(StoreUnavailableError);
    expect(translated).toMatchObject({
      message: "load work: the store is unavailable",
      cause: error,
    });
  });

  it.each([
    ["pg: unique violation", { code: "23505" }],
    ["Prisma: division by zero", throughPrisma("22012")],
    ["pg: index entry too large", { code: "54000", routine: "_bt_check_third_page" }],
    ["a value that cannot be serialised", new TypeError("circular structure")],
    ["an error that is already ours", new StoreUnavailableError("read")],
  ])(
    "returns the original error if it is caused by the data or is already translated (%s)",
    (_case, error) => {
      expect(translatePgError("load work", error)).toBe(error);
    },
  );
});
