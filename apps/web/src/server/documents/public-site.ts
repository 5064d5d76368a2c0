import {
  arePagesPublic,
  completeDocuments,
  type DocsSite,
  docsSite,
  listCurrentDocuments,
  withConsoleUrl,
  withoutAccounts,
  withoutBrokerHosts,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";

const DOCUMENTS_MAX = 500;
/** How long the generated site is cached. The cache is needed because the pages are public and not rate-limited. */
const CACHE_TTL_MS = 10_000;

const siteCache = new WeakMap<
  pg.Pool,
  { readonly madeAtMs: number; readonly site: Promise<DocsSite> }
>();

const TYPES: Readonly<Record<string, string>> = {
  html: "text/html; charset=utf-8",
  css: "text/css; charset=utf-8",
  json: "application/json; charset=utf-8",
  yaml: "application/yaml; charset=utf-8",
};

/**
 * Serve a file of the public AsyncAPI pages, which show only declarations and no observed data. Hidden machines are
 * omitted, and so are imported documents, which only their owners should publish. Until an admin makes the pages
 * public, every path returns 404, so responses do not reveal which pages exist.
 */
export async function servePublicSite(
  pool: pg.Pool,
  path: readonly string[],
  consoleUrl?: string,
): Promise<Response> {
  if (!(await arePagesPublic(fromPg(pool)))) return notFound();
  const site = await publicSite(pool, consoleUrl);
  const file = path.length === 0 ? "index.html" : path.join("/");
  const text = site.get(file);
  if (text === undefined) return notFound();
  return new Response(text, {
    headers: {
      "content-type": TYPES[file.slice(file.lastIndexOf(".") + 1)] ?? "text/plain; charset=utf-8",
      "content-security-policy": POLICY,
      "cache-control": "no-cache", // making the pages private again must take effect immediately
    },
  });
}

function publicSite(pool: pg.Pool, consoleUrl: string | undefined): Promise<DocsSite> {
  const cached = siteCache.get(pool);
  if (cached && performance.now() - cached.madeAtMs < CACHE_TTL_MS) return cached.site;
  const site = makeSite(pool, consoleUrl);
  siteCache.set(pool, { madeAtMs: performance.now(), site });
  site.catch(() => siteCache.delete(pool));
  return site;
}

/**
 * Build the public site. Hosts from brokers' URLs and AWS accounts are removed because they are internal; to publish
 * them, a project declares a server.
 */
async function makeSite(pool: pg.Pool, consoleUrl: string | undefined): Promise<DocsSite> {
  const documents = await listCurrentDocuments(fromPg(pool), { limit: DOCUMENTS_MAX });
  return docsSite(
    completeDocuments(documents)
      .filter(({ kind, isHidden }) => kind !== "import" && !isHidden)
      .map((each) => {
        const document = withoutAccounts(withoutBrokerHosts(each.document));
        return { ...each, document: consoleUrl ? withConsoleUrl(document, consoleUrl) : document };
      }),
  );
}

/** The content security policy of the public pages, which load only a style sheet. */
const POLICY =
  "default-src 'none'; style-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

function notFound(): Response {
  return new Response("There is nothing here.\n", {
    status: 404,
    headers: { "content-type": "text/plain; charset=utf-8", "content-security-policy": POLICY },
  });
}
