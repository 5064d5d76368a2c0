import { describe, expect, it, vi } from "vitest";
import { withSignal } from "./with-signal.ts";

describe("withSignal", () => {
  it("returns an object whose signal is read lazily and survives a spread copy", () => {
    const { signal } = new AbortController();
    const ask = vi.fn(() => signal);
    const call = withSignal(
      {
        get signal() {
          return ask();
        },
      },
      { subject: "o-1" },
    );

    expect(call.subject).toBe("o-1");
    expect(ask).not.toHaveBeenCalled();
    expect({ ...call }.signal).toBe(signal);
  });

  it("returns an object whose signal is also readable through a Proxy or a derived object", () => {
    const source = new AbortController();
    const call = withSignal(source, {});

    expect(new Proxy(call, {}).signal).toBe(source.signal);
    expect(Object.create(call).signal).toBe(source.signal);
  });
});
