import { describe, expect, it } from "vitest";
import type { LiveNotification } from "@/server/live/live-filter.ts";
import { changeLabels, concerns, mergeLiveNotifications, unionOfFilters } from "./live-store.ts";

const notification: LiveNotification = {
  everything: false,
  again: false,
  resync: false,
  instances: [],
  anyInstance: false,
  correlations: [],
  anyCorrelation: false,
  commands: [],
  deadLetters: false,
  audit: false,
  workers: false,
};

describe("unionOfFilters", () => {
  it("merges filters without duplicates, in a stable order", () => {
    const one = unionOfFilters([
      { instances: ["b", "a"] },
      { instances: ["a"], deadLetters: true },
    ]);
    const other = unionOfFilters([{ deadLetters: true, instances: ["a"] }, { instances: ["b"] }]);
    expect(one).toEqual(other);
    expect(one).toMatchObject({ instances: ["a", "b"], deadLetters: true, audit: false });
  });
});

describe("concerns", () => {
  it("returns true only if the filter covers the change in the notification", () => {
    const moved = { ...notification, instances: ["fulfil/order-42"] };
    expect(concerns(moved, { instances: ["fulfil/order-42"] })).toBe(true);
    expect(concerns(moved, { instances: ["fulfil/order-4"] })).toBe(false);
    expect(concerns(moved, { deadLetters: true })).toBe(false);
  });

  it("returns true for an instance filter only if that instance changed or the notification is a resync", () => {
    const page = { instances: ["a/1"] };
    const general = {
      ...notification,
      again: true,
      everything: true,
      deadLetters: true,
      workers: true,
    };
    expect(concerns(general, page)).toBe(false);
    expect(concerns({ ...notification, resync: true }, page)).toBe(true);
  });

  it("returns true for a filter without instances when the notification's `everything` flag is set", () => {
    expect(concerns({ ...notification, everything: true }, { audit: true })).toBe(true);
  });
});

describe("change notifications buffered while live updates are paused", () => {
  it("are labelled with what changed, and have no label if they only request a refetch", () => {
    expect(changeLabels({ ...notification, again: true })).toEqual([]);
    expect(changeLabels({ ...notification, anyInstance: true, deadLetters: true })).toEqual([
      "instances",
      "dead letters",
    ]);
    expect(changeLabels({ ...notification, everything: true, audit: true })).toEqual([
      "everything",
    ]);
  });

  it("are merged without duplicates", () => {
    const both = mergeLiveNotifications(
      { ...notification, instances: ["a/1", "a/2"], audit: true },
      { ...notification, instances: ["a/2", "a/3"], workers: true },
    );
    expect(both).toEqual({
      ...notification,
      instances: ["a/1", "a/2", "a/3"],
      audit: true,
      workers: true,
    });
  });
});
