import { expect, it } from "vitest";
import type { AlertMessage } from "./alert-channel.ts";
import { isSevereEnough, withoutPersonalData, withPagerKey } from "./channel-message.ts";

const cause = "cannot bill zelda@example.test ($&)";
const message = (incident: object = {}) =>
  ({
    ...{
      kind: "raised",
      alertId: "a",
      summary: `order › charge: 1 paused: ${cause} (and 1 more place)`,
    },
    incident: {
      cause,
      severity: "error",
      harm: "stopped",
      saga: "order",
      step: "charge",
      ...incident,
    },
  }) as AlertMessage;

it.each(["slack", "email", "pagerduty", "webhook"] as const)(
  "masks e-mail addresses for %s",
  (kind) => {
    const masked = withoutPersonalData(message(), { kind });
    expect(JSON.stringify(masked)).not.toContain("zelda");
    expect(masked.summary).toBe(
      `order › charge: 1 paused: ${masked.incident?.cause} (and 1 more place)`,
    );
    expect(withoutPersonalData(masked, { kind })).toEqual(masked);
  },
);

it("sends no error to a channel that omits errors", () => {
  expect(withoutPersonalData(message(), { kind: "webhook", omitsErrors: true })).toMatchObject({
    summary: "order › charge: 1 paused (and 1 more place)",
    incident: { cause: "" },
  });
});

it("sends every severity by default, and counts other signals as errors", () => {
  const messages = [
    message({ severity: "warning" }),
    { summary: "" } as AlertMessage,
    message({ severity: "critical" }),
  ];
  const passes = (filter: object) => messages.map((one) => isSevereEnough(one, filter));
  expect(passes({})).toEqual([true, true, true]);
  expect(passes({ minSeverity: "error" })).toEqual([false, true, true]);
  expect(passes({ minSeverity: "critical" })).toEqual([false, false, true]);
});

it("numbers a page, and gives a repeat the key of the message before it", () => {
  expect(withPagerKey(message(), true, null, 0).alertId).toBe("a");
  const page = withPagerKey(message(), true, message(), 1);
  expect(page.alertId).toBe("a/2");
  expect(withPagerKey(message({ harm: "lookups", step: "ship" }), false, page, 2)).toEqual(page);
});
