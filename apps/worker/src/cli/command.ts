import type { Env } from "../env.ts";
import type { OptionTable, OptionValues } from "./options.ts";

type NoOptions = Record<never, never>;

/** What a command may use of the process it runs in. */
export interface Invocation<Table extends OptionTable = NoOptions, Name extends string = never> {
  readonly options: OptionValues<Table>;
  /** The positionals by the names that the command declares. */
  readonly args: Readonly<Record<Name, string>>;
  readonly positionals: readonly string[];
  readonly env: Env;
  /** The whole environment, for programs that are started; settings are read from `env`. */
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** The names in `variables` that came from `.env`. */
  readonly envFileNames?: readonly string[];
  readonly cwd: string;
  /** Aborted by Ctrl-C and SIGTERM. */
  readonly signal: AbortSignal;
  readonly output: Output;
}

/** Where a command's results and remarks go. */
export interface Output {
  /** The result, once: as text for people, or as one line of JSON under `--json`. */
  result(value: unknown, text: string): void;
  /** A remark for people, on stderr. */
  note(text: string): void;
}

/** One command of `sagascope`. */
export interface Command<Table extends OptionTable = OptionTable, Name extends string = string> {
  /** One line for the overview. */
  readonly summary: string;
  /** Earlier names, which keep working but are left out of the overview. */
  readonly aliases?: readonly string[];
  /** What follows the command's name, for `--help`. */
  readonly usage?: string;
  /** The names of its positionals, which are all required; none by default. With "any", the command checks them itself. */
  readonly arguments?: readonly Name[] | "any";
  /** Besides `--json` and `--help`, which every command has. */
  readonly options: Table;
  /** The command uses no settings, so invalid ones must not stop it. */
  readonly ignoresEnv?: boolean;
  /**
   * Do it. Loads what it needs itself, so that `--help` stays quick.
   *
   * @throws {UsageError} if the arguments cannot be used
   */
  run(invocation: Invocation<Table, Name>): Promise<void>;
}

/** Infers the types of `options` and `args` in `run` from the command's declaration. */
export function defineCommand<Table extends OptionTable = NoOptions, Name extends string = never>(
  command: Omit<Command<Table, Name>, "options"> & { readonly options?: Table },
): Command {
  return { options: {}, ...command } as Command;
}
