import { describe, expect, it } from "vitest";
import {
  commitOf,
  instanceWrite,
  letterOf,
} from "../../../testing/fixtures/stores/commit-makers.ts";
import { createChangeNotification } from "./change-notification.ts";

function payloadFor(subjects: readonly string[]) {
  const notification = createChangeNotification();
  const instance = instanceWrite(1, 1, { correlationId: "c-1" });
  for (const subject of subjects) notification.add(commitOf(subject, [], { instance }));
  return JSON.parse(notification.text());
}

describe("the change notification sent to the console", () => {
  it("names each instance once, however many steps it took", () => {
    expect(payloadFor(Array(100).fill("o-1"))).toEqual({ i: ["order/o-1"], e: ["c-1"] });
  });

  it("sets `more` if the changed instances' names are too many or too long to list", () => {
    const many = payloadFor(Array.from({ length: 61 }, (_one, at) => `o-${at}`));
    expect([many.i.length, many.more]).toEqual([60, 1]);
    expect(payloadFor([..."äöüß"].map((letter) => letter.repeat(1_000)))).toEqual({
      more: 1,
      d: 1,
      a: 1,
    });
  });

  it("is empty until a commit changes data that the console shows", () => {
    const notification = createChangeNotification();
    notification.add(commitOf("o-1"));
    expect(notification.isEmpty()).toBe(true);
    notification.add(commitOf("o-1", [], { deadLetters: [letterOf("l-1")] }));
    expect([notification.isEmpty(), notification.text()]).toEqual([false, '{"d":1}']);
  });
});
