import { describe, expect, it } from "vitest";
import { defineProject } from "../projects/define-project.ts";
import type { MachineDefinition, ProjectDefinition } from "../projects/project.ts";
import { buildLetter } from "./build-letter.ts";
import { createLetterCapture } from "./redacting-capture.ts";

const machine = (id: string, settings: Partial<MachineDefinition> = {}): MachineDefinition => ({
  chart: { id, initial: "a", states: { a: {} } },
  logic: {},
  ...settings,
});

const captureOf = (settings: Partial<ProjectDefinition>, ...machines: MachineDefinition[]) =>
  createLetterCapture({ machines, ...settings }, undefined);

const DATA = { pin: "1", shipping: "DHL", buyer: "mara@shop.example", lot: "L-1" };

describe("createLetterCapture", () => {
  it("masks a nested secret that appears in an error message, also with the redaction mode 'substrings'", () => {
    const { scrub } = captureOf({ redaction: { mode: "substrings" } });
    const known = [{ data: { password: "hunter22" } }];
    expect(scrub("rejected hunter22", undefined, known)).toBe("rejected ***");
  });

  it("adds the machine's redaction settings to the project's, and falls back to the defaults [RED-05]", () => {
    const capture = captureOf(
      { redaction: { emails: true } },
      machine("own", { redaction: { keys: ["lot"] } }),
      machine("plain"),
      machine("more", { redactKeys: ["lot"] }),
    );
    const shown = (machineId?: string) => capture.redact(DATA, machineId).value;
    expect(shown("own")).toEqual({ ...DATA, lot: "***", buyer: "***" });
    expect(shown("plain")).toEqual({ ...DATA, pin: "***", buyer: "***" });
    expect(shown("more")).toEqual({ ...DATA, pin: "***", buyer: "***", lot: "***" });
    expect(shown()).toEqual(shown("plain"));
  });

  it("masks by substrings of key names, and not by value patterns such as card numbers, with the redaction mode 'substrings' [RED-04]", () => {
    const capture = captureOf({}, machine("old", { redaction: { mode: "substrings" } }));
    const data = { ...DATA, note: "card 4111 1111 1111 1111" };
    expect(capture.redact(data, "old").value).toEqual({ ...data, pin: "***", shipping: "***" });
    expect(capture.redact(data, "other").value).toMatchObject({
      shipping: "DHL",
      note: "card ***",
    });
  });

  it("masks values of secret keys in error texts, at any depth [RED-03]", () => {
    const capture = captureOf({}, machine("own", { redaction: { extraKeys: ["lot"] } }));
    const known = [{ data: { auth: { pass: "open sesame" }, lot: "L-1234" } }];
    const told = "refused 'open sesame' for L-1234";
    expect(capture.scrub(told, "own", known)).toBe("refused '***' for ***");
    expect(capture.scrub(told, "other", known)).toBe("refused '***' for L-1234");
    expect(capture.scrub(told)).toBe(told);
  });

  it.each([
    [{ redaction: { mode: "loose" } }, "redaction.mode"],
    [{ redaction: { keys: [7] } }, "redaction.keys"],
    [{ redaction: { words: [] } }, "redaction.words"],
    [{ redaction: null }, "redaction"],
    [
      { machines: [machine("m", { redaction: { emails: "yes" as never } })] },
      "machines[0].redaction.emails",
    ],
  ])("rejects invalid redaction settings: %j", (change, field) => {
    const definition = { name: "p", machines: [], topics: [], routes: [], ...change };
    expect(() => defineProject(definition as ProjectDefinition)).toThrow(
      expect.objectContaining({ code: "INVALID_PROJECT", field }),
    );
  });
});

it("a dead letter omits the instance's snapshot if its machine sets includeSnapshot: false [DLQ-06]", () => {
  const capture = captureOf({}, machine("private", { includeSnapshot: false }), machine("plain"));
  const snapshotOf = (machineId: string) =>
    buildLetter(
      {
        project: "p",
        consumer: machineId,
        workKey: "w",
        subject: "s",
        eventType: "t",
        attempts: 1,
        errors: [],
        source: "state",
        reason: "dead_letter_state",
        machine: { machineId, chartId: 1, version: "1", structureHash: "h" },
        snapshot: { context: { lot: 1 } },
      },
      "l-1",
      capture,
    ).snapshot;
  expect(snapshotOf("private")).toBeUndefined();
  expect(snapshotOf("plain")).toEqual({ context: { lot: 1 } });
});
