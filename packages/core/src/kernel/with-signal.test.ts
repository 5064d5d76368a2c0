import { describe, expect, it, vi } from "vitest";
import { withSignal } from "./with-signal.ts";

describe("withSignal", () => {
  it("reads the signal lazily, and includes it in a spread copy", () => {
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

  it("exposes the signal through a proxy and to inheriting objects", () => {
    const source = new AbortController();
    const call = withSignal(source, {});

    expect(new Proxy(call, {}).signal).toBe(source.signal);
    expect(Object.create(call).signal).toBe(source.signal);
  });
});
