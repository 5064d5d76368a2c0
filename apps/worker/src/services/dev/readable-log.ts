import { z } from "zod";

const logLine = z.looseObject({ time: z.iso.datetime(), level: z.string(), message: z.string() });

/** A worker's JSON log line for a terminal, with any stack below it. Other output stays as it is. */
export function readableLog(line: string): string {
  try {
    const { time, level, message, errorStack, ...fields } = logLine.parse(JSON.parse(line));
    const pairs = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    const head = [new Date(time).toTimeString().slice(0, 8), level.padEnd(5), message, ...pairs];
    const stack = typeof errorStack === "string" ? errorStack.split("\n") : [];
    return [head.join(" "), ...stack].map((text) => text.replace(/\p{Cc}/gu, " ")).join("\n  ");
  } catch {
    return line;
  }
}
