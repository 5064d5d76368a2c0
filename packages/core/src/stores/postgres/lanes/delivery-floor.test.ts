import { describe, expect, it } from "vitest";
import { createDeliveryFloor, type QueueView } from "./delivery-floor.ts";

const view = (xmin: number, nextXid: number, lastId: number, lowestId?: number): QueueView => ({
  xmin: String(xmin),
  nextXid: String(nextXid),
  lastId: String(lastId),
  ...(lowestId === undefined ? {} : { lowestId: String(lowestId) }),
});

describe("the delivery floor (the lowest id that a poll scans)", () => {
  it("rises to the lowest pending delivery id once all earlier transactions have ended", () => {
    const floor = createDeliveryFloor();
    floor.learn(view(100, 100, 50, 1));
    floor.learn(view(103, 104, 60, 20)); // every transaction that took an id up to 50 has an xid below 104
    expect(floor.id).toBe("0");
    floor.learn(view(103, 110, 70, 30)); // transaction 103 is still running
    expect(floor.id).toBe("0");
    floor.learn(view(105, 112, 80, 40));
    expect(floor.id).toBe("40");
  });

  it("stays below the ids that an open transaction may still commit", () => {
    const floor = createDeliveryFloor();
    floor.learn(view(100, 100, 50));
    for (let poll = 0; poll < 10; poll += 1) floor.learn(view(101, 200 + poll, 60 + poll));
    expect(floor.id).toBe("0");
    floor.learn(view(200, 300, 70));
    expect(floor.id).toBe("50"); // no delivery remains, but ids from 51 were assigned later
  });

  it("never falls", () => {
    const floor = createDeliveryFloor();
    floor.learn(view(1, 1, 10, 9));
    floor.learn(view(2, 2, 10, 9));
    floor.learn(view(3, 3, 10, 9));
    expect(floor.id).toBe("9");
    floor.learn(view(4, 4, 10));
    floor.learn(view(5, 5, 10));
    floor.learn(view(6, 6, 10));
    expect(floor.id).toBe("10");
    for (const xid of [7, 8, 9]) floor.learn(view(xid, xid, 12, 4));
    expect([floor.id, floor.settledId]).toEqual(["10", "12"]);
  });
});
