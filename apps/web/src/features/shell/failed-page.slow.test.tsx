import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FailedPage } from "./failed-page.tsx";

beforeEach(() => {
  vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false }));
  vi.useFakeTimers({ shouldAdvanceTime: true });
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe("FailedPage", () => {
  it("reports a database outage and reloads when it ends", async () => {
    let database = "unreachable";
    vi.stubGlobal("fetch", async () => ({ json: async () => ({ database }) }));
    const onReload = vi.fn();
    render(<FailedPage onReload={onReload} />);
    await screen.findByText("The database is unreachable");
    expect(onReload).not.toHaveBeenCalled();
    database = "ok";
    await vi.advanceTimersByTimeAsync(3_000);
    expect(onReload).toHaveBeenCalledOnce();
  });

  it("does not reload in a loop for any other error", async () => {
    vi.stubGlobal("fetch", async () => ({ json: async () => ({ database: "ok" }) }));
    const onReload = vi.fn();
    render(<FailedPage digest="123" onReload={onReload} />);
    await screen.findByText(/An unexpected error occurred/);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(onReload).not.toHaveBeenCalled();
  });
});
