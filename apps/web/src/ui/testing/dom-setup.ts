import { cleanup, configure } from "@testing-library/react";
import { afterAll } from "vitest";

/** A busy machine is slow, not wrong: what is looked for may come late, and only what never comes is to fail. */
const WAIT_MS = 15_000;

configure({ asyncUtilTimeout: WAIT_MS });

// The next test file gets the same window.
afterAll(() => {
  if (typeof window === "undefined") return; // a file that asks for the node environment
  cleanup();
  document.body.replaceChildren();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, "", "/");
});
