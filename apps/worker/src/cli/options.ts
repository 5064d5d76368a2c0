import { limitOf, numberOf, oneOf } from "./arguments.ts";

export interface Option<Value = unknown> {
  readonly type: "string" | "boolean";
  readonly short?: string;
  readonly multiple?: true;
  readonly help: string;
  /** @throws {UsageError} if the given value is invalid */
  readonly read: (name: string, given: string | boolean | undefined) => Value;
}

/** A command's options by long name, in the order that `--help` lists them. */
export type OptionTable = Readonly<Record<string, Option>>;

export type OptionValues<Table extends OptionTable> = {
  readonly [Name in keyof Table]: ReturnType<Table[Name]["read"]>;
};

export function flag(help: string): Option<boolean> {
  return { type: "boolean", help, read: (_name, given) => given === true };
}

/** An option with a value, which is undefined if the option is absent. */
export function parsed<Value>(
  help: string,
  parse: (name: string, text: string) => Value,
): Option<Value | undefined> {
  return {
    type: "string",
    help,
    read: (name, given) => (typeof given === "string" ? parse(name, given) : undefined),
  };
}

export function text(help: string): Option<string | undefined> {
  return parsed(help, (_name, given) => given);
}

export function commaList(help: string): Option<string[] | undefined> {
  return parsed(help, (_name, given) => given.split(","));
}

/** An option that may be given several times. It is undefined if it is absent. */
export function repeated(help: string): Option<string[] | undefined> {
  const read = (_name: string, given: unknown) => (Array.isArray(given) ? given : undefined);
  return { type: "string", multiple: true, help, read };
}

export function choice<const Word extends string>(
  help: string,
  words: readonly Word[],
): Option<Word | undefined> {
  return parsed(help, (name, given) => oneOf(name, given, words));
}

export function decimal(help: string, min: number): Option<number | undefined> {
  return parsed(help, (name, given) => numberOf(name, given, min));
}

export function rowLimit(fallback: number, fallbackText = String(fallback)): Option<number> {
  return {
    type: "string",
    help: `maximum number of rows (default: ${fallbackText})`,
    read: (_name, given) => (typeof given === "string" ? limitOf(given) : fallback),
  };
}

export const PROJECT_FILE = text("the project file (SAGASCOPE_PROJECT, or sagascope.config.ts)");
