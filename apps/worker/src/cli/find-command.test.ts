import { expect, it } from "vitest";
import { runHere } from "./testing/run-here.ts";

it.each(["instances", "instances select"])(
  "'%s cancel' is refused, with the choice between compensating and terminating",
  async (prefix) => {
    const words = `${prefix} cancel ${prefix === "instances" ? "order/o-1 --yes" : "--machine order"}`;
    expect(await runHere({}, words.split(" "))).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(`use '${prefix} compensate' .* or '${prefix} terminate'`),
    });
  },
);
