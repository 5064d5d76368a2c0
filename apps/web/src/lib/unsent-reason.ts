/** Keeps a reason that was being typed when the session expired, for the same page after signing in. */

let typed = "";

function storageKey(): string {
  return `sagascope.reason:${window.location.pathname}`;
}

/** Note the text of a reason field. Returns a function that forgets it. */
export function trackReason(reason: string): () => void {
  typed = reason || typed;
  return () => {
    if (typed === reason) typed = "";
  };
}

export function saveUnsentReason(): void {
  try {
    if (typed) window.sessionStorage.setItem(storageKey(), typed);
  } catch {
    // The browser has no storage, so the reason must be typed again.
  }
}

/** The reason that was saved on this page. It is returned only once. */
export function takeUnsentReason(): string | undefined {
  try {
    const reason = window.sessionStorage.getItem(storageKey());
    window.sessionStorage.removeItem(storageKey());
    return reason ?? undefined;
  } catch {
    return undefined;
  }
}
