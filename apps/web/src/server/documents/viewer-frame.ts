import { SagascopeError } from "@sagascope/core/errors";
import type { Actor } from "../access/actor.ts";
import { admitActor } from "../access/admit.ts";
import { narrowDatabase } from "../access/narrow-database.ts";
import {
  type DocumentKey,
  type DocumentSource,
  getDocument,
} from "../reads/asyncapi/get-document.ts";
import { parsedDocument } from "../reads/asyncapi/parsed-document.ts";

/**
 * Render a document in the official AsyncAPI viewer, as a page for an iframe. The viewer compiles schemas to code on
 * load, which the console's content security policy forbids, and it displays untrusted content. It therefore runs in an
 * opaque-origin sandbox without cookies, storage or access to the console's API. A per-route policy would not work,
 * because client-side navigation keeps the previous page's policy.
 */
export async function serveViewer(
  db: DocumentSource,
  actor: Actor | undefined,
  key: DocumentKey,
): Promise<Response> {
  const entry = admitActor("/asyncapi-viewer/[kind]/[name]", actor);
  if (entry.kind === "refused") return plain(entry.status, entry.message);
  const { machines } = entry.actor;
  const own = machines === undefined ? db : narrowDatabase(db.pool, machines);
  try {
    const { json, title } = await getDocument({ ...db, ...own }, key);
    return page(title, await parsedDocument(json));
  } catch (error) {
    if (!(error instanceof SagascopeError) || error.fault !== "caller") throw error;
    return plain(404, error.message);
  }
}

/** The URL's `version` parameter; undefined, meaning the current version, if it is absent or invalid. */
export function versionIn(address: string): number | undefined {
  const version = new URL(address).searchParams.get("version") ?? "";
  return /^[1-9]\d{0,8}$/.test(version) ? Number(version) : undefined;
}

const FILES = "/asyncapi-viewer/files";

/**
 * Styles that darken the viewer's text colours on light backgrounds to a contrast ratio of at least 4.5 (WCAG 1.4.3).
 */
const READABLE = `
.panel-item--center .text-gray-500, .panel-item--center .text-gray-600 { color: #374151 !important; }
.panel-item--center .text-gray-700 { color: #1f2937 !important; }
.panel-item--center .text-teal-500 { color: #115e59 !important; }
.panel-item--center [class*="border-orange-300"] { color: #7c2d12 !important; }
.panel-item--center [class*="border-blue-300"] { color: #1e3a8a !important; }
.bg-orange-600 { background: #9a3412 !important; }
.bg-teal-500 { background: #115e59 !important; }
.bg-blue-400, .bg-blue-500, .bg-blue-600 { background: #1d4ed8 !important; }
.bg-green-600 { background: #166534 !important; }
`;

function page(title: string, parsed: string): Response {
  const nonce = crypto.randomUUID();
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<title>${escaped(title)}</title>
<link rel="stylesheet" href="${FILES}/default.min.css">
<style nonce="${nonce}">body { margin: 0; background: #fff; font-family: system-ui, sans-serif; }${READABLE}</style>
</head>
<body>
<div id="viewer">Loading the document…</div>
<script id="document" type="application/json" nonce="${nonce}">${parsed.replaceAll("<", "\\u003c")}</script>
<script src="${FILES}/without-parser.js" nonce="${nonce}"></script>
<script nonce="${nonce}">
AsyncApiStandalone.render(
  { schema: document.getElementById("document").textContent, config: { show: { errors: false } } },
  document.getElementById("viewer"),
);
</script>
</body>
</html>
`;
  return new Response(html, {
    headers: {
      "content-type": "text/html; charset=utf-8",
      "content-security-policy": policy(nonce),
      "cache-control": "private, no-store",
    },
  });
}

function policy(nonce: string): string {
  return [
    "sandbox allow-scripts allow-popups",
    "default-src 'none'",
    `script-src 'nonce-${nonce}' 'unsafe-eval'`,
    "style-src 'self' 'unsafe-inline'",
    "img-src data:",
    "font-src data:",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'self'",
  ].join("; ");
}

function plain(status: number, text: string): Response {
  return new Response(`${text}\n`, {
    status,
    headers: { "content-type": "text/plain; charset=utf-8" },
  });
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
