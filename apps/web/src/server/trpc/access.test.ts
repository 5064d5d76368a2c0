// @vitest-environment node
import path from "node:path";
import { describe, expect, it } from "vitest";
import { type Actor, actorInRole } from "../access/actor.ts";
import { describeRouteAccess, HTTP_ROUTES } from "../access/http-routes.ts";
import { ACTIONS_BY_MACHINE } from "../access/machines-of-action.ts";
import {
  isAllowed,
  PERMISSIONS,
  type Permission,
  permissionsOf,
  ROLE_BY_SCOPE,
  ROLES,
  type Role,
} from "../access/permissions.ts";
import { AUTH_ROUTES } from "../auth/auth-routes.ts";
import { createCallerFactory, guardedProcedure, router } from "./init.ts";
import { appRouter } from "./router.ts";
import { contextAs } from "./testing/caller-as.ts";

/** The permission that each procedure requires. A new procedure fails this test until it is listed here. */
const ACCESS: Readonly<Record<string, Permission | "self" | "anyone">> = {
  "account.endOtherSessions": "self",
  "account.endSession": "self",
  "account.get": "self",
  "account.sessions": "self",
  "alerts.channels": "administer",
  "alerts.deleteChannel": "administer",
  "alerts.deleteRule": "administer",
  "alerts.limits": "view",
  "alerts.list": "view",
  "alerts.notice": "administer",
  "alerts.rules": "view",
  "alerts.saveChannel": "administer",
  "alerts.saveRule": "administer",
  "alerts.testChannel": "administer",
  "approvals.decideErase": "erase",
  "approvals.decideOperate": "operate",
  "approvals.decideReplay": "replay",
  "approvals.decideResolve": "resolve",
  "approvals.list": "view",
  "approvals.required": "view",
  "approvals.setRequired": "administer",
  "asyncapi.changes": "view",
  "asyncapi.eventType": "view",
  "asyncapi.example": "view",
  "asyncapi.forget": "administer",
  "asyncapi.get": "view",
  "asyncapi.import": "administer",
  "asyncapi.isPublic": "view",
  "asyncapi.list": "view",
  "asyncapi.setPublic": "administer",
  "asyncapi.traffic": "view",
  "asyncapi.types": "view",
  "asyncapi.generatedTypes": "view",
  "asyncapi.validity": "view",
  "audit.check": "readAudit",
  "audit.export": "readAudit",
  "audit.facets": "readAudit",
  "audit.lastCheck": "readAudit",
  "audit.list": "readAudit",
  "audit.rows": "readAudit",
  "audit.verification": "readAudit",
  "choreography.get": "view",
  "choreography.path": "view",
  "choreography.process": "view",
  "choreography.quiet": "view",
  "choreography.resolveOrders": "resolve",
  "choreography.inProgress": "view",
  "commandLine.charts": "view",
  "commandLine.feedHolders": "view",
  "commandLine.feeds": "view",
  "commandLine.forgetFeed": "operate",
  "commandLine.instance": "view",
  "commandLine.instances": "view",
  "commandLine.instancesOfSubject": "view",
  "commandLine.letter": "view",
  "commandLine.letters": "view",
  "commandLine.moveFeed": "operate",
  "commandLine.requireVersion": "view",
  "conversations.deeds": "view",
  "conversations.get": "view",
  "conversations.list": "view",
  "conversations.skeleton": "view",
  "deadLetters.archive": "resolve",
  "deadLetters.assign": "resolve",
  "deadLetters.assignSelection": "resolve",
  "deadLetters.care": "view",
  "deadLetters.causes": "view",
  "deadLetters.command": "view",
  "deadLetters.dryRun": "dryRun",
  "deadLetters.dryRunLookup": "dryRun",
  "deadLetters.dryRunResolve": "resolve",
  "deadLetters.editAndReplay": "replayEdited",
  "deadLetters.editOriginalAndReplay": "replayEdited",
  "deadLetters.facets": "view",
  "deadLetters.get": "view",
  "deadLetters.history": "view",
  "deadLetters.groups": "view",
  "deadLetters.sources": "view",
  "deadLetters.list": "view",
  "deadLetters.lookup": "replay",
  "deadLetters.note": "resolve",
  "deadLetters.purge": "administer",
  "deadLetters.putBack": "replay",
  "deadLetters.replay": "replay",
  "deadLetters.replayOriginal": "replay",
  "deadLetters.resolve": "resolve",
  "deadLetters.schema": "view",
  "deadLetters.unseal": "unseal",
  "deadLetters.restore": "resolve",
  "envelopes.get": "view",
  "envelopes.list": "view",
  "erasure.dryRun": "erase",
  "erasure.get": "erase",
  "erasure.run": "erase",
  "failedSagas.groups": "view",
  "failedSagas.retrying": "view",
  "incidents.forUser": "view",
  "incidents.ancestors": "view",
  "incidents.list": "view",
  "incidents.sibling": "view",
  "instanceJobs.change": "operate",
  "instanceJobs.dryRun": "operate",
  "instanceJobs.preview": "operate",
  "instanceJobs.selectFailed": "operate",
  "instanceJobs.selectSucceeded": "operate",
  "instanceJobs.selection": "view",
  "instanceJobs.setPace": "operate",
  "instanceJobs.start": "operate",
  "instances.calls": "view",
  "instances.chart": "view",
  "instances.facets": "view",
  "instances.savedPreview": "view",
  "instances.contextDifference": "view",
  "instances.get": "view",
  "instances.history": "view",
  "instances.letters": "view",
  "instances.list": "view",
  "instances.machines": "view",
  "instances.note": "resolve",
  "instances.saga": "view",
  "instances.sagaStep": "view",
  "instances.step": "view",
  "instances.versions": "view",
  "instances.fields": "view",
  "live.changes": "view",
  "machines.get": "view",
  "machines.report": "view",
  "machines.starts": "view",
  "machines.verification": "view",
  "machines.verify": "view",
  "operations.compensate": "operate",
  "operations.cancel": "operate",
  "operations.undo": "operate",
  "operations.terminate": "operate",
  "operations.command": "view",
  "operations.migrate": "operate",
  "operations.record": "operate",
  "operations.restart": "operate",
  "operations.retry": "operate",
  "operations.resume": "operate",
  "operations.rewind": "operate",
  "operations.send": "operate",
  "operations.skip": "operate",
  "operations.start": "operate",
  "overview.get": "view",
  "replayJobs.change": "replay",
  "replayJobs.get": "view",
  "replayJobs.items": "view",
  "replayJobs.arrivedSince": "view",
  "replayJobs.leftToRetry": "view",
  "replayJobs.list": "view",
  "replayJobs.preview": "dryRun",
  "replayJobs.rehearse": "dryRun",
  "replayJobs.resolve": "resolve",
  "replayJobs.selection": "view",
  "replayJobs.selectFailed": "dryRun",
  "replayJobs.selectSucceeded": "dryRun",
  "replayJobs.wouldSucceed": "view",
  "replayJobs.setPace": "replay",
  "replayJobs.start": "replay",
  "replayJobs.summary": "view",
  "replayJobs.withAnswer": "resolve",
  "pipes.actOnSchedule": "operate",
  "pipes.get": "view",
  "pipes.handBack": "operate",
  "pipes.moveFeed": "operate",
  "roles.list": "administer",
  "roles.remove": "administer",
  "roles.save": "administer",
  "services.list": "view",
  "services.pause": "operate",
  "services.resume": "operate",
  "places.list": "view",
  "places.pin": "view",
  "places.visit": "view",
  "search.all": "view",
  "search.forUser": "view",
  "search.sibling": "view",
  "search.siblings": "view",
  "settings.previewPurge": "administer",
  "settings.previewRedaction": "view",
  "settings.redactionRules": "view",
  "settings.retention": "view",
  "settings.sealKeys": "administer",
  "session.me": "self",
  "shares.own": "view",
  "shell.counts": "view",
  "subjects.attempts": "view",
  "subjects.describe": "view",
  "subjects.diagnosis": "view",
  "subjects.timeline": "view",
  "tokens.create": "administer",
  "tokens.list": "administer",
  "tokens.revoke": "administer",
  "users.change": "administer",
  "users.invite": "administer",
  "users.list": "administer",
  "users.markReviewed": "administer",
  "users.removeInvitation": "administer",
  "users.resetPassword": "administer",
  "users.setRole": "administer",
  "views.list": "view",
  "views.remove": "view",
  "views.save": "view",
  "views.share": "operate",
  "welcome.createAdmin": "anyone",
  "welcome.isOpen": "anyone",
  "welcome.link": "anyone",
  "welcome.acceptLink": "anyone",
  "welcome.ways": "anyone",
};

interface Declared {
  readonly _def: { readonly meta?: { readonly access?: string } };
}

describe("access to procedures", () => {
  it("is declared by every procedure and matches this test's table of required permissions", () => {
    const procedures = appRouter._def.procedures as unknown as Record<string, Declared>;
    const declared = Object.entries(procedures).map(([path, { _def }]) => [
      path,
      _def.meta?.access,
    ]);
    expect(Object.fromEntries(declared)).toEqual(ACCESS);
  });

  const guarded = Object.entries(ACCESS).filter(
    (entry): entry is [string, Permission | "self"] => entry[1] !== "anyone",
  );

  it.each(guarded)("is refused to anonymous callers for %s", async (path) => {
    expect(await codeOf(path, undefined)).toBe("UNAUTHORIZED");
  });

  it.each(guarded.flatMap(([path, access]) => ROLES.map((role) => ({ path, access, role }))))(
    "is granted to the role $role for $path only if the role has $access access",
    async ({ path, access, role }) => {
      const may = access === "self" || isAllowed(role, access);
      expect((await codeOf(path, role)) !== "FORBIDDEN").toBe(may);
    },
  );

  it.each(PERMISSIONS)(
    "is limited, for a custom role with only %s, to the procedures that require that permission",
    async (only) => {
      const actor: Actor = { ...ADA, role: "own", permissions: [only] };
      for (const [path, access] of guarded) {
        const may = access === "self" || access === only;
        expect((await codeAs(path, actor)) !== "FORBIDDEN", path).toBe(may);
      }
    },
  );

  it("is limited to the user's own account while they must enrol a second factor", async () => {
    const actor: Actor = { ...actorInRole(ADA, "admin"), mustEnrol: true };
    for (const [path, access] of guarded) {
      expect((await codeAs(path, actor)) !== "FORBIDDEN", path).toBe(access === "self");
    }
  });

  it("matches the permissions reference page (regenerate it with vitest -u)", async () => {
    const page = path.join(import.meta.dirname, "../../../../../docs/reference/permissions.md");
    await expect(referencePage()).toMatchFileSnapshot(page);
  });

  it("is refused to everyone if a procedure declares no access rule", async () => {
    const forgetful = router({ oops: guardedProcedure.query(() => "secret") });
    const caller = createCallerFactory(forgetful)(contextAs("admin"));
    await expect(caller.oops()).rejects.toMatchObject({ code: "FORBIDDEN" });
  });
});

const ADA = { id: "user-ada", name: "Ada Test", email: "ada@example.com" };

function codeOf(path: string, role: Role | undefined): Promise<string> {
  return codeAs(path, role && actorInRole(ADA, role));
}

/** A call's error code. There is no database here, so an authorized call fails with another code. */
async function codeAs(path: string, actor: Actor | undefined): Promise<string> {
  const [area = "", name = ""] = path.split(".");
  const caller = createCallerFactory(appRouter)({
    ...contextAs(undefined),
    actor,
  }) as unknown as Record<string, Record<string, (input: unknown) => Promise<unknown>>>;
  try {
    await caller[area]?.[name]?.({ filter: {} });
    return "OK";
  } catch (error) {
    return (error as { code?: string }).code ?? "UNKNOWN";
  }
}

/** Generate `docs/reference/permissions.md` from the tables that the tests use. */
function referencePage(): string {
  const tick = (yes: boolean) => (yes ? "yes" : "");
  const named = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(", ");
  const pathsWith = (access: string) =>
    Object.entries(ACCESS).flatMap(([each, asked]) => (asked === access ? [each] : []));
  const scopes = ROLE_BY_SCOPE.map(([scope, role]) => `| \`${scope}\` | as ${role} |`);
  return `${[
    "# Roles and permissions",
    "",
    "Generated by `apps/web/src/server/trpc/access.test.ts`, which also calls every procedure anonymously,",
    "with each role and with each permission. Anything not listed is denied.",
    "",
    "## Roles",
    "",
    `| permission | ${ROLES.join(" | ")} | procedures |`,
    `|---|${ROLES.map(() => "---|").join("")}---|`,
    ...PERMISSIONS.map((permission) => {
      const may = ROLES.map((role) => tick(permissionsOf(role).includes(permission)));
      return `| \`${permission}\` | ${may.join(" | ")} | ${named(pathsWith(permission))} |`;
    }),
    "",
    `Any signed-in user, for their own account: ${named(pathsWith("self"))}.`,
    "",
    `Public: ${named(pathsWith("anyone"))}.`,
    "",
    "An admin can create custom roles from these permissions (Settings, Roles), and limit them to machines and dead-letter sources.",
    "",
    "## Roles that are limited to machines",
    "",
    "Every query is restricted to those machines, including search, counts, facets, exports and live updates.",
    "An envelope is visible if one of the machines produced or consumed it.",
    "The list can also name dead-letter sources, as `source:<name>`. Imported dead letters of any other source are hidden.",
    "System-wide data is denied: the audit log, the choreography map, queues and workers, alerts and retention.",
    "Such a role assigns one cause at a time, and selects all matching dead letters only with a filter by machine. It cannot share views.",
    "With the matching permission, these changes are allowed on those machines, and a cancellation also reaches their child sagas:",
    `${named([...ACTIONS_BY_MACHINE])}.`,
    "",
    "## API tokens",
    "",
    "| scope | access |",
    "|---|---|",
    "| `ingest` | `POST /api/events/{topic}` and nothing else |",
    ...scopes,
    "| `client` | the client API: start instances, send them events, read their state |",
    "| `unmasked` | with `client`: the client API returns contexts and results unmasked, while the token's creator has `unseal` |",
    "| `metrics` | the metrics endpoint and nothing else |",
    "",
    "A token can be [limited](../how-to/secure-the-console.md#api-tokens): `ingest` to topics, and `client`, `read` and `operate` to machines.",
    "",
    "## HTTP routes",
    "",
    "`http-access.slow.int.test.ts` checks each route anonymously, with each role and with each token scope.",
    "",
    "| path | methods | who |",
    "|---|---|---|",
    ...HTTP_ROUTES.map(
      (route) =>
        `| \`${route.path}\` | ${route.methods.join(", ")} | ${describeRouteAccess(route)} |`,
    ),
    "",
    "Only these routes under `/api/auth` are served:",
    "",
    "| path | method | who |",
    "|---|---|---|",
    ...Object.entries(AUTH_ROUTES).map(
      ([at, { method, who }]) => `| \`${at}\` | ${method} | ${AUTH_WHO[who]} |`,
    ),
  ].join("\n")}\n`;
}

const AUTH_WHO = {
  anybody: "public, rate-limited",
  "signed in": "signed-in users, for their own account",
  "half signed in": "users who passed the password check, or are setting up a second factor",
} as const satisfies Record<(typeof AUTH_ROUTES)[string]["who"], string>;
