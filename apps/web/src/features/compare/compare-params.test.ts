import { describe, expect, it } from "vitest";
import { formatInstanceName, readComparison } from "./compare-params.ts";

const read = (query: string) => {
  const params = new URLSearchParams(query);
  return readComparison({ get: (name) => params.get(name) ?? undefined });
};

describe("readComparison", () => {
  it("parses the two instances to compare from the URL, even if a subject contains a slash", () => {
    const name = { machineId: "order", subject: "shop/42" };
    expect(read(`a=${formatInstanceName(name)}&b=order/43`)).toEqual({
      kind: "instances",
      first: name,
      second: { machineId: "order", subject: "43" },
    });
  });

  it("parses the two chart versions to compare from the URL, and leaves an invalid version undefined", () => {
    expect(read("machine=order&from=3&to=7")).toMatchObject({ kind: "versions", from: 3, to: 7 });
    expect(read("machine=order&from=x")).toMatchObject({ kind: "versions", from: undefined });
  });

  it("returns no comparison for a malformed instance name", () => {
    for (const query of ["", "a=order", "a=/42", "a=order/"]) {
      expect(read(query)).toEqual({ kind: "none" });
    }
  });
});
