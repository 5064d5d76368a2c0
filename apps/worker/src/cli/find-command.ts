import { ambiguousCancelText } from "@sagascope/core/internal/words";
import type { Command } from "./command.ts";
import { UsageError } from "./errors.ts";

export interface FoundCommand {
  readonly name: string;
  readonly command: Command;
  readonly rest: readonly string[];
}

/**
 * Find the command whose name starts `argv`.
 *
 * @throws {UsageError} if there is none
 */
export function findCommand(
  commands: Readonly<Record<string, Command>>,
  argv: readonly string[],
): FoundCommand {
  for (const [name, command] of Object.entries(commands)) {
    const words = name.split(" ");
    if (words.every((word, at) => argv[at] === word))
      return { name, command, rest: argv.slice(words.length) };
  }
  if (argv[0] === "instances" && argv[1] === "cancel")
    throw new UsageError(ambiguousCancelText("instances "));
  const given = argv.filter((word) => !word.startsWith("-")).join(" ");
  const group = Object.keys(commands).filter((name) => name.startsWith(`${given} `));
  if (group.length > 0) throw new UsageError(`'${given}' needs a subcommand: ${group.join(", ")}`);
  throw new UsageError(`command '${given}' does not exist: see sagascope --help`);
}
