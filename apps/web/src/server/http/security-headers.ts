/** For every response. `proxy.ts` adds the content security policy of each page. */
export const SAFE_HEADERS: Readonly<Record<string, string>> = {
  "x-content-type-options": "nosniff",
  "referrer-policy": "same-origin",
  "cross-origin-opener-policy": "same-origin",
  "permissions-policy": "camera=(), geolocation=(), microphone=(), payment=()",
};

/** For every response but the AsyncAPI viewer's, whose own policy allows only the console to frame it. */
export const NO_FRAMES: Readonly<Record<string, string>> = { "x-frame-options": "DENY" };
