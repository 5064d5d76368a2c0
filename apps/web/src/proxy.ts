import { getSessionCookie } from "better-auth/cookies";
import { type NextRequest, NextResponse } from "next/server";

const OPEN_PAGES = new Set(["/sign-in", "/welcome", "/link", "/register"]);

/**
 * Runs before every page. Redirects requests without a session cookie to the sign-in page; the page and each procedure
 * validate the cookie. Also sets a content security policy that allows only our own scripts.
 */
export function proxy(request: NextRequest): NextResponse {
  const { pathname, search } = request.nextUrl;
  const signIn = new URL("/sign-in", request.url);
  if (pathname !== "/") signIn.searchParams.set("next", pathname + search);
  if (!OPEN_PAGES.has(pathname) && getSessionCookie(request) === null)
    return NextResponse.redirect(signIn);
  const nonce = crypto.randomUUID();
  const policy = contentSecurityPolicy(nonce);
  const headers = new Headers(request.headers);
  headers.set("content-security-policy", policy); // Next reads the nonce for its own scripts from this header
  headers.set("x-nonce", nonce); // the layout reads the nonce for our own scripts from this header
  headers.set("x-sign-in-query", signIn.search); // the layout, which cannot read the URL, redirects an invalid session with it
  const response = NextResponse.next({ request: { headers } });
  response.headers.set("content-security-policy", policy);
  return response;
}

/**
 * Run the proxy for pages only. Assets need no content security policy, and the API, the public pages and the AsyncAPI
 * viewer's frame set their own.
 */
export const config = {
  matcher: ["/((?!api/|_next/static|_next/image|icon.svg|public/asyncapi/|asyncapi-viewer/).*)"],
};

function contentSecurityPolicy(nonce: string): string {
  const dev = process.env.NODE_ENV === "development";
  return [
    "default-src 'self'",
    `script-src 'self' 'nonce-${nonce}' 'strict-dynamic'${dev ? " 'unsafe-eval'" : ""}`,
    ...styles(dev),
    "img-src 'self' data: blob:",
    "font-src 'self'",
    `connect-src 'self'${dev ? " ws:" : ""}`,
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ");
}

/**
 * The policy's style directives, which allow only our own style sheets. Style attributes are allowed too, because React
 * Flow and the charts use them to position nodes, and they load nothing.
 */
function styles(dev: boolean): readonly string[] {
  if (dev) return ["style-src 'self' 'unsafe-inline'"]; // hot reloading injects changed style sheets inline
  return ["style-src 'self'", "style-src-attr 'unsafe-inline'"];
}
