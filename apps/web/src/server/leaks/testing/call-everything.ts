// Enumerates the console's procedures and the CLI's commands, so that a new one is searched without a change here.
import { inspect } from "node:util";
import { z } from "zod";
import type { Context } from "../../trpc/context.ts";
import { createCallerFactory } from "../../trpc/init.ts";
import { appRouter } from "../../trpc/router.ts";

/** Values for inputs, options and arguments, by their names. They all refer to one thing, such as a dead letter. */
export type Target = Readonly<Record<string, unknown>>;

export interface Answer {
  readonly place: string;
  readonly text: string;
  /** The code of the error, if the procedure threw. */
  readonly code?: string;
}

interface Schema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
}

interface Command {
  readonly arguments?: readonly string[] | string;
  readonly options: object;
  readonly usage?: string;
}

interface Procedure {
  readonly _def: { readonly type: string; readonly inputs: readonly z.ZodType[] };
}

const PROCEDURES = Object.entries(
  appRouter._def.procedures as unknown as Record<string, Procedure>,
);
const PLACEHOLDERS: Target = { string: "1", integer: 1, number: 1, boolean: true, array: [] };

export function textOf(value: unknown): string {
  const unlimited = { depth: null, maxArrayLength: null, maxStringLength: null };
  return inspect(value, { ...unlimited, breakLength: Infinity });
}

function valueFor(schema: Schema, target: Target): unknown {
  const [first] = schema.anyOf ?? schema.oneOf ?? [];
  if (first !== undefined) return valueFor(first, target);
  if (schema.type !== "object")
    return schema.const ?? schema.enum?.[0] ?? PLACEHOLDERS[schema.type ?? ""];
  const fields = Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    if (name in target && (field.enum?.includes(target[name]) ?? true))
      return [[name, target[name]]];
    return schema.required?.includes(name) ? [[name, valueFor(field, {})]] : [];
  });
  return Object.fromEntries(fields);
}

/** Call each procedure of one type once for each distinct input that the targets give it. */
export async function callProcedures(
  type: "query" | "mutation",
  context: Context,
  targets: readonly Target[],
  skipped: RegExp = /^$/,
): Promise<Answer[]> {
  const caller: unknown = createCallerFactory(appRouter)(context);
  const answers: Answer[] = [];
  for (const [place, { _def }] of PROCEDURES) {
    if (_def.type !== type || skipped.test(place)) continue;
    const [parser] = _def.inputs;
    const schema = parser && z.toJSONSchema(parser, { io: "input", unrepresentable: "any" });
    const inputs = targets.map((target) => schema && valueFor(schema as Schema, target));
    const call = place.split(".").reduce((part, name) => Reflect.get(part as object, name), caller);
    for (const input of new Map(inputs.map((one) => [textOf(one), one])).values()) {
      const answer = await (call as (input: unknown) => Promise<unknown>)(input).then(
        (value) => ({ text: textOf(value) }),
        ({ message, code }) => ({ text: String(message), code: String(code) }),
      );
      answers.push({ place, ...answer });
    }
  }
  return answers;
}

/** The distinct command lines that the targets give each command, as text and as JSON. */
export function commandLines(
  table: Readonly<Record<string, Command>>,
  targets: readonly Target[],
  skipped: RegExp,
): Map<string, string[][]> {
  const commands = Object.entries(table).filter(([name]) => !skipped.test(name));
  return new Map(
    commands.map(([name, { arguments: declared = [], options, usage = "" }]) => {
      const names =
        typeof declared === "string" ? (/^[([]?([A-Z]+)/.exec(usage)?.slice(1) ?? []) : declared;
      const lines = targets.flatMap((target) => {
        const given = Object.keys(options).filter((option) => `--${option}` in target);
        const flags = given.flatMap((option) => [`--${option}`, target[`--${option}`]]);
        const positionals = names.flatMap((one) => target[one] ?? []);
        if (positionals.length < names.length && target !== targets.at(-1)) return [];
        const line = [...name.split(" "), ...positionals, ...flags.filter((part) => part !== true)];
        return [line.map(String), [...line.map(String), "--json"]];
      });
      return [name, [...new Map(lines.map((line) => [line.join("\0"), line])).values()]];
    }),
  );
}
