import { beforeEach, describe, expect, it } from "vitest";
import type { RunningPart } from "./keep-running.ts";
import { type LocalStack, supervise } from "./supervise.ts";

describe("supervise", () => {
  let log: string[];
  let stop: AbortController;
  const note = (text: string) => void log.push(text);
  beforeEach(() => {
    log = [];
    stop = new AbortController();
  });

  interface FakePart extends RunningPart {
    end(how: string): void;
  }

  function startFake(stack: LocalStack, name: string): Promise<FakePart> {
    return stack.start(name, async () => {
      log.push(`${name} up`);
      let end: (how: string) => void = () => {};
      const ended = new Promise<string>((resolve) => {
        end = resolve;
      });
      const stopPart = async () => {
        log.push(`${name} down`);
        end("told to");
      };
      return { ended, end, stop: stopPart };
    });
  }

  it("stops the processes in reverse start order when asked to stop", async () => {
    const outcome = await supervise(
      async (stack) => {
        await startFake(stack, "database");
        await startFake(stack, "web");
        stop.abort();
      },
      stop.signal,
      note,
    );

    expect(outcome).toEqual({ kind: "stopped" });
    expect(log).toEqual(["database up", "web up", "web down", "database down"]);
  });

  it("reports a process that exits during startup, and stops the others", async () => {
    const outcome = await supervise(
      async (stack) => {
        await startFake(stack, "database");
        const worker = await startFake(stack, "worker");
        await startFake(stack, "web");
        worker.end("exit code 7");
        await Promise.resolve();
        await Promise.resolve();
      },
      stop.signal,
      note,
    );

    expect(outcome).toEqual({ kind: "crashed", part: "worker", how: "exit code 7", deaths: 1 });
    expect(log.slice(3)).toEqual(["web down", "worker down", "database down"]);
  });

  it("stops the processes already started when a later one cannot start", async () => {
    const supervised = supervise(
      async (stack) => {
        await startFake(stack, "database");
        await stack.start("web", () => Promise.reject(new Error("port 4280 is in use")));
      },
      stop.signal,
      note,
    );

    await expect(supervised).rejects.toThrow("port 4280 is in use");
    expect(log).toEqual(["database up", "database down"]);
  });

  it("aborts starting a process when one that was started earlier exits", async () => {
    const outcome = await supervise(
      async (stack) => {
        const database = await startFake(stack, "database");
        await stack.start("web", (signal) => {
          database.end("signal SIGKILL");
          return new Promise<FakePart>((_, reject) => {
            signal.addEventListener("abort", () => reject(new Error("given up")));
          });
        });
      },
      stop.signal,
      note,
    );

    expect(outcome).toEqual({
      kind: "crashed",
      part: "database",
      how: "signal SIGKILL",
      deaths: 1,
    });
  });

  it("starts nothing after a stop request", async () => {
    stop.abort();

    const outcome = await supervise(
      async (stack) => {
        await startFake(stack, "database");
      },
      stop.signal,
      note,
    );

    expect(outcome).toEqual({ kind: "stopped" });
    expect(log).toEqual([]);
  });

  it("stops the remaining processes when one fails to stop, then throws its error", async () => {
    const supervised = supervise(
      async (stack) => {
        await startFake(stack, "database");
        await stack.start("web", async () => ({
          ended: new Promise<string>(() => {}),
          stop: () => Promise.reject(new Error("web does not let go")),
        }));
        stop.abort();
      },
      stop.signal,
      note,
    );

    await expect(supervised).rejects.toThrow("web does not let go");
    expect(log).toContain("database down");
  });

  it("stops a process that was being restarted when the stop was requested", async () => {
    let deaths = 0;
    let built = () => {};
    const untilBuilt = new Promise<void>((resolve) => {
      built = resolve;
    });
    const outcome = await supervise(
      async (stack) => {
        await stack.start("worker", async () => {
          const part = { ended: new Promise<string>(() => {}), stop: async () => {} };
          if (deaths === 0) return { ...part, ended: untilBuilt.then(() => "exit code 7") };
          stop.abort();
          return { ...part, stop: async () => void log.push("second worker down") };
        });
        setImmediate(() => {
          deaths += 1;
          built();
        });
      },
      stop.signal,
      note,
    );

    expect(outcome).toEqual({ kind: "stopped" });
    expect(log).toEqual([
      "worker exited unexpectedly (exit code 7) and will restart in 0.5 s",
      "second worker down",
    ]);
  });
});
