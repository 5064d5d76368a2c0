import { expect, it, vi } from "vitest";
import { createWorkerReports } from "./worker-reports.ts";

it("a worker's notice is printed once, even if the worker is restarted", () => {
  const note = vi.fn();
  const reports = createWorkerReports(note);
  for (const message of [{ notice: "a" }, "from the project's code", { notice: "a" }])
    reports.receive(message);
  expect(note.mock.calls).toEqual([["a"]]);
});

it("a worker's refusal to start is reported differently from a crash", () => {
  const reports = createWorkerReports(() => undefined);
  const messageOf = (part: string) =>
    reports.errorOf({ kind: "crashed", part, how: "exit code 1", deaths: 1 }).message;
  expect(messageOf("worker")).toBe("worker exited unexpectedly: exit code 1");
  reports.receive({ refusal: "queue 'a' does not exist" });
  expect(messageOf("worker")).toBe("the worker refused to start: queue 'a' does not exist");
  expect(messageOf("web")).toBe("web exited unexpectedly: exit code 1");
});
