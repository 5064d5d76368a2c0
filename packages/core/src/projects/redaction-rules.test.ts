import { describe, expect, it, vi } from "vitest";
import { silentLogger } from "../kernel/logger.ts";
import { createDisplayRedaction, redactionRulesOf, withRedactedLog } from "./redaction-rules.ts";

const machine = (id: string, settings = {}) => ({
  chart: { id, initial: "a", states: { a: {} } },
  logic: {},
  ...settings,
});

describe("redactionRulesOf", () => {
  it("returns the project's rule and each machine's, to which the project's is added", () => {
    const rules = redactionRulesOf({
      redaction: { emails: true },
      machines: [
        machine("plain"),
        machine("own", { redaction: { extraKeys: ["lot"] } }),
        machine("more", { redactKeys: ["bin"] }),
      ],
    });
    expect(rules).toEqual([
      { machineId: undefined, settings: { emails: true } },
      { machineId: "plain", settings: { emails: true } },
      { machineId: "own", settings: { emails: true, extraKeys: ["lot"] } },
      { machineId: "more", settings: { emails: true, extraKeys: ["bin"] } },
    ]);
  });

  it.each([
    [{ extraKeys: ["lot"] }, { extraKeys: ["bin"] }, ["/pin", "/lot", "/bin"]],
    [{ keys: ["lot"] }, { extraKeys: ["bin"] }, ["/pin", "/lot", "/bin"]],
    [{ extraKeys: ["lot"] }, { keys: ["bin"] }, ["/lot", "/bin"]],
    [{ extraKeys: ["lot"] }, { mode: "substrings" }, ["/pin", "/lot"]],
    [{ allowedKeys: ["pin", "bin"] }, { extraKeys: ["bin"] }, ["/bin"]],
    [{ extraKeys: ["lot"] }, { allowedKeys: ["lot"] }, ["/pin"]],
  ])("under a project's %j and a machine's %j, masks %j", (redaction, own, paths) => {
    const rules = redactionRulesOf({ redaction, machines: [machine("m", { redaction: own })] });
    const redactor = createDisplayRedaction(rules).of("m");
    expect(redactor.redact({ pin: "1", lot: "2", bin: "3" }).paths).toEqual(paths);
  });
});

describe("withRedactedLog", () => {
  it("applies the built-in rules, the project's and each machine's", () => {
    const warn = vi.fn();
    const project = {
      redaction: { mode: "substrings" as const, extraKeys: ["lot"] },
      machines: [machine("m", { redactKeys: ["bin"] })],
    };
    const { logger } = withRedactedLog({ project, logger: { ...silentLogger, warn } });
    logger.warn("failed", { lot: "1", bin: "2", note: "4111 1111 1111 1111", n: 3 });
    expect(warn).toHaveBeenCalledWith("failed", { lot: "***", bin: "***", note: "***", n: 3 });
  });
});

const DATA = { pin: "1", lot: "L-1", note: "ask mara@shop.example", box: { lot: "L-2", pin: "2" } };

describe("createDisplayRedaction", () => {
  const redaction = createDisplayRedaction([
    { machineId: undefined, settings: { emails: true } },
    { machineId: "lots", settings: { extraKeys: ["lot"] } },
    { machineId: "open", settings: { keys: [] } },
    { machineId: "boxes", settings: { extraKeys: ["box"] } },
  ]);

  it("masks a machine's data with only that machine's rules", () => {
    const of = (machineId: string) => redaction.of(machineId).redact(DATA).value;
    expect(of("lots")).toEqual({
      note: "ask ***",
      pin: "***",
      lot: "***",
      box: { lot: "***", pin: "***" },
    });
    expect(of("open")).toEqual({ ...DATA, note: "ask ***" });
    expect(redaction.stored.of("open").redact(DATA).value).toEqual(DATA);
  });

  it("applies all machines' rules to data that belongs to no machine or to an unregistered machine", () => {
    const { value, paths } = redaction.shared.redact(DATA);
    expect(value).toEqual({ pin: "***", lot: "***", note: "ask ***", box: "***" });
    expect([...paths].sort()).toEqual(["/box", "/lot", "/note", "/pin"]);
    expect(redaction.of("stranger").redact(DATA).value).toEqual(value);
    expect(redaction.of(undefined).redact(DATA).value).toEqual(value);
  });

  it("applies all machines' rules to error text, and masks secret values from the context in it", () => {
    const message = "L-1234 of mara@shop.example, Bearer abc123DEF456ghi789";
    const { shared } = redaction;
    expect(shared.redactErrorText(message, { lot: "L-1234" })).toBe("*** of ***, Bearer ***");
    expect(shared.redactText(message)).toBe("L-1234 of ***, Bearer ***");
  });

  it("falls back to the built-in rules when none are registered or they are invalid", () => {
    for (const rules of [[], [{ machineId: undefined, settings: { mode: "of the future" } }]]) {
      const { shared } = createDisplayRedaction(rules);
      expect(shared.redact(DATA).value).toEqual({
        ...DATA,
        note: "ask ***",
        pin: "***",
        box: { lot: "L-2", pin: "***" },
      });
    }
  });
});
