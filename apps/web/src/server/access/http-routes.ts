import type { TokenScope } from "@sagascope/core/internal";
import { INSTANCE_PATH } from "../client-api/schemas.ts";
import type { Permission } from "./permissions.ts";

/** A path's access rule. A test requests each path as every kind of caller and compares the results. */
export type HttpAccess =
  | { readonly kind: "anybody" }
  /** Refused by default; public once an admin enables the route. */
  | { readonly kind: "anybody once opened" }
  | {
      readonly kind: "token";
      readonly scope: TokenScope;
      readonly orScopes?: readonly TokenScope[];
    }
  /**
   * Admits users who have the permission, restricted to their role's machines. With `byToken`, also admits tokens that
   * have the permission.
   */
  | { readonly kind: "permission"; readonly permission: Permission; readonly byToken: boolean }
  /** Authorization happens in the handler: see `AUTH_ROUTES` and the tRPC procedures. */
  | { readonly kind: "inside" };

/** A non-page HTTP route and its access rule. */
export interface HttpRoute {
  /** The folder path under `app/`, including dynamic segments such as `[topic]`. */
  readonly path: string;
  readonly methods: readonly ("GET" | "POST" | "OPTIONS")[];
  readonly may: HttpAccess;
  /** Extra text for the documented access table. */
  readonly note?: string;
}

/**
 * The access rule for client API writes. The `ingest` scope is not enough: it reaches a machine only through the
 * machine's event routes, whereas the client API addresses the machine directly.
 */
const CLIENT_WRITE: HttpAccess = { kind: "token", scope: "client", orScopes: ["operate"] };
const CLIENT_READ: HttpAccess = { kind: "token", scope: "client", orScopes: ["read", "operate"] };

/**
 * All non-page routes. A test compares this list with the folders of `app/` and requests each route as every kind of
 * caller. Pages go through `proxy.ts`.
 */
export const HTTP_ROUTES: readonly HttpRoute[] = [
  {
    path: "/api/auth/[...all]",
    methods: ["GET", "POST"],
    may: { kind: "inside" },
    note: "public from the console's origin, for signing in and out; account changes require a session",
  },
  { path: "/api/events/[topic]", methods: ["POST"], may: { kind: "token", scope: "ingest" } },
  {
    path: "/api/events/[topic]",
    methods: ["OPTIONS"],
    may: { kind: "anybody" },
    note: "the CloudEvents webhook handshake",
  },
  {
    path: "/api/export/dead-letters",
    methods: ["GET"],
    may: { kind: "permission", permission: "view", byToken: true },
  },
  {
    path: "/api/export/instances",
    methods: ["GET"],
    may: { kind: "permission", permission: "view", byToken: true },
  },
  { path: "/api/health", methods: ["GET"], may: { kind: "anybody" } },
  { path: "/api/metrics", methods: ["GET"], may: { kind: "token", scope: "metrics" } },
  {
    path: "/api/trpc/[trpc]",
    methods: ["GET", "POST"],
    may: { kind: "inside" },
    note: "as listed for each procedure above",
  },
  { path: INSTANCE_PATH, methods: ["GET"], may: CLIENT_READ },
  { path: `${INSTANCE_PATH}/events`, methods: ["POST"], may: CLIENT_WRITE },
  { path: `${INSTANCE_PATH}/cancel`, methods: ["POST"], may: CLIENT_WRITE },
  { path: `${INSTANCE_PATH}/undo`, methods: ["POST"], may: CLIENT_WRITE },
  { path: `${INSTANCE_PATH}/result`, methods: ["GET"], may: CLIENT_READ },
  { path: `${INSTANCE_PATH}/start`, methods: ["POST"], may: CLIENT_WRITE },
  { path: `${INSTANCE_PATH}/steps/[step]`, methods: ["GET"], may: CLIENT_READ },
  { path: `${INSTANCE_PATH}/wake`, methods: ["POST"], may: CLIENT_WRITE },
  { path: `${INSTANCE_PATH}/watch`, methods: ["GET"], may: CLIENT_READ },
  { path: "/api/v1/openapi.json", methods: ["GET"], may: { kind: "anybody" } },
  {
    path: "/asyncapi-viewer/[kind]/[name]",
    methods: ["GET"],
    may: { kind: "permission", permission: "view", byToken: false },
  },
  {
    path: "/asyncapi-viewer/files/[file]",
    methods: ["GET"],
    may: { kind: "anybody" },
    note: "static files of the AsyncAPI viewer",
  },
  {
    path: "/public/asyncapi/[...path]",
    methods: ["GET"],
    may: { kind: "anybody once opened" },
  },
];

/** Describe a route's access rule in words. */
export function describeRouteAccess({ may, note }: HttpRoute): string {
  if (may.kind === "inside") return note ?? "";
  const words = describeAccess(may);
  return note === undefined ? words : `${words}: ${note}`;
}

function describeAccess(may: Exclude<HttpAccess, { readonly kind: "inside" }>): string {
  switch (may.kind) {
    case "anybody":
      return "public";
    case "anybody once opened":
      return "public if an admin has published the documents; otherwise 404";
    case "token":
      return `tokens with the scope ${[may.scope, ...(may.orScopes ?? [])].map((scope) => `\`${scope}\``).join(" or ")}`;
    case "permission":
      return `${may.byToken ? "users and tokens" : "users"} with \`${may.permission}\`, within their machines`;
  }
}
