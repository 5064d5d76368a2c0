import { expect, it } from "vitest";
import { COMMANDS } from "./commands.ts";
import { findCommand } from "./find-command.ts";

it.each([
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
