import { expect, it } from "vitest";
import { COMMANDS } from "./commands.ts";
import { findCommand } from "./find-command.ts";
import { runHere } from "./testing/run-here.ts";

it.each([
  ["outbox purge", "retention purge"],
  ["workers hand-back", "workers release"],
  ["feeds forget", "feeds delete"],
  ["asyncapi forget", "asyncapi delete"],
  ["outbox letters", "outbox dead-letters"],
])("the CLI command '%s' is an alias of '%s'", (alias, name) => {
  for (const words of [alias, name]) {
    expect(findCommand(COMMANDS, [...words.split(" "), "x", "--yes"])).toEqual({
      name,
      command: COMMANDS[name],
      rest: ["x", "--yes"],
    });
  }
});

it.each([["outbox purge", "retention purge", "can also delete finished instances"]])(
  "'%s' adds a warning to what '%s' prints",
  async (former, name, why) => {
    const [warning, ...rest] = (await runHere({}, former.split(" "))).stderr.split("\n");
    expect(warning).toMatch(RegExp(`warning: .* is now .*${why}`));
    expect(rest).toEqual([(await runHere({}, name.split(" "))).stderr]);
  },
);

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
