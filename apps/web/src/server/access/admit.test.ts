// @vitest-environment node
import type { Sql } from "@sagascope/core/postgres";
import { describe, expect, it } from "vitest";
import { actorInRole } from "./actor.ts";
import { admitActor, admitToken } from "./admit.ts";

const ADA = actorInRole({ id: "u", name: "Ada", email: "ada@example.com" }, "admin");
const headers = new Headers({ authorization: "Bearer sgs_x" });

/** A fake store that returns a token with these scopes. */
const storeWithScopes = (scopes: readonly string[]): Sql => ({
  query: async <Row extends object>() => [
    { id: "t", name: "till", scopes, machines: [], topics: [], stale: false } as unknown as Row,
  ],
});

describe("HTTP route authorization", () => {
  it.each(["/api/nobody-wrote-a-row", "/api/health", "/api/metrics", "/api/trpc/[trpc]"])(
    "refuses a user on a route that lists no permission: %s",
    (path) => {
      expect(admitActor(path, ADA)).toMatchObject({ status: 403 });
    },
  );

  it.each(["/api/nobody-wrote-a-row", "/api/health", "/api/export/instances"])(
    "refuses a token on a route that lists no scope: %s",
    async (path) => {
      const all = storeWithScopes(["ingest", "read", "operate", "metrics", "administer"]);
      expect(await admitToken(path, all, headers)).toMatchObject({ kind: "refused", status: 403 });
    },
  );

  it("admits a token only with the route's scope", async () => {
    const at = (scopes: readonly string[]) =>
      admitToken("/api/metrics", storeWithScopes(scopes), headers);
    expect(await at(["metrics"])).toEqual({
      kind: "admitted",
      id: "t",
      name: "till",
      scopes: ["metrics"],
    });
    expect(await at(["administer"])).toMatchObject({ kind: "refused", status: 403 });
  });

  it("admits a user with the permission, unless they must first enrol a second factor", () => {
    const path = "/api/export/instances";
    expect(admitActor(path, ADA)).toEqual({ kind: "admitted", actor: ADA });
    expect(admitActor(path, { ...ADA, mustEnrol: true })).toMatchObject({ status: 403 });
    expect(admitActor(path, undefined)).toMatchObject({ status: 401 });
  });
});
