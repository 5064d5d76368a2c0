import { cleanup, configure } from "@testing-library/react";
import { afterAll } from "vitest";

/** A generous timeout, so that a slow, busy machine does not fail tests. */
const WAIT_MS = 15_000;

configure({ asyncUtilTimeout: WAIT_MS });

// Reset the DOM, storage and URL, because the next test file reuses this window.
afterAll(() => {
  if (typeof window === "undefined") return; // a test file that uses the node environment
  cleanup();
  document.body.replaceChildren();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, "", "/");
});
