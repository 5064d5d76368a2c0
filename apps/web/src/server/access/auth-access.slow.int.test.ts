import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { AUTH_ROUTES } from "../auth/auth-routes.ts";
import type { WebTestDatabase } from "../testing/open-test-database.ts";
import { ROLES } from "./permissions.ts";
import {
  ask,
  closeEverybody,
  everybody,
  type Handler,
  handlersOf,
  OWN,
  only,
  openEverybody,
  sessionFor,
  statuses,
} from "./testing/everybody.ts";

vi.setConfig({ testTimeout: 600_000 }); // password hashing is deliberately slow

let database: WebTestDatabase;

beforeAll(async () => {
  database = await openEverybody();
}, 600_000);
afterAll(closeEverybody);

describe("account and sign-in routes", () => {
  // A request body with wrong credentials, so that the response status shows only whether the caller may use the route.
  const BODY = {
    name: "New",
    password: "not the right password",
    currentPassword: "not the right password",
    newPassword: "another long password",
    code: "000000",
    provider: "oidc",
  };

  // Sign-out runs last because it ends the sessions that the other cases use.
  const inOrder = Object.entries(AUTH_ROUTES).sort(
    ([one], [other]) => Number(one === "/sign-out") - Number(other === "/sign-out"),
  );

  it.each(inOrder)(
    "apply their access rule to every kind of caller: %s",
    async (at, { method, who: may }) => {
      const handlers = await handlersOf("/api/auth/[...all]");
      const url = `/api/auth${at}`;
      let asked = 0;
      const found = await statuses((who) => {
        asked += 1; // vary the IP address and email, since attempts are rate-limited by both
        const body = JSON.stringify({ ...BODY, email: `nobody-${asked}@example.com` });
        const from = { "x-forwarded-for": `10.${at.length}.1.${asked}`, ...who };
        return ask(
          handlers[method] as Handler,
          url,
          method,
          from,
          {},
          method === "POST" ? body : undefined,
        );
      });
      const isPerson = (name: string) => [...ROLES, OWN].includes(name);
      if (may === "anybody") {
        expect(new Set(Object.values(found)).size, JSON.stringify(found)).toBe(1);
      } else {
        const people = [...everybody.keys()].filter(isPerson);
        expect(found).toEqual(only(people, 400, () => 401));
      }
    },
  );

  it("leave every account unchanged after the preceding requests with wrong credentials", async () => {
    for (const role of [...ROLES, OWN]) expect(await sessionFor(role)).not.toBe("");
    expect(await database.prisma.twoFactor.count()).toBe(0);
    expect(await database.prisma.user.count()).toBe(ROLES.length + 1);
  });
});
