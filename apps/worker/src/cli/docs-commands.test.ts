import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { COMMANDS } from "./commands.ts";

const ROOT = path.join(import.meta.dirname, "../../../..");
const PAGES = [
  "README.md",
  ...["docs/how-to", "docs/reference"].flatMap((folder) =>
    readdirSync(path.join(ROOT, folder)).map((file) => `${folder}/${file}`),
  ),
].filter((file) => file.endsWith(".md"));

const read = (page: string) => readFileSync(path.join(ROOT, page), "utf8");

/** The first one or two words after each `npx sagascope` in a text. */
function commandsIn(text: string): readonly string[] {
  return [...text.matchAll(/npx sagascope ([a-z][a-z-]*(?: [a-z][a-z-]*)?)/g)].map(
    ([, words = ""]) => words,
  );
}

/**
 * Whether the words start with a command's name, which has one or two words. After a one-word name, the second word is
 * an argument.
 */
const isCommand = (words: string) => words in COMMANDS || (words.split(" ")[0] ?? "") in COMMANDS;

describe("commands in the documentation", () => {
  it.each(PAGES)("all exist in the CLI, for the page %s", (page) => {
    expect(commandsIn(read(page)).filter((words) => !isCommand(words))).toEqual([]);
  });

  it("include those in the troubleshooting table, which gives a cause and a fix for each symptom [OPS-08]", () => {
    const [, section = ""] = read("docs/how-to/handle-an-incident.md").split("## Troubleshooting");
    const rows = section
      .split("\n")
      .filter((line) => line.startsWith("| "))
      .slice(2)
      .map((line) => line.split(" | ").map((cell) => cell.replaceAll(/^\|\s*|\s*\|$/g, "")));
    expect(rows.length).toBeGreaterThan(8);
    expect(rows.filter((row) => row.length !== 3 || row.some((cell) => cell === ""))).toEqual([]);
    const commands = commandsIn(section);
    expect(new Set(commands)).toEqual(
      new Set([
        ...["dev", "outbox stats", "migrate", "instances migrate", "feeds list", "dlq groups"],
        "outbox dead-letters",
      ]),
    );
  });

  it("are detected as unknown by this suite's helper if the CLI lacks them", () => {
    const text =
      "`npx sagascope no-such thing`, `npx sagascope dlq list`, npx sagascope chart draw";
    expect(commandsIn(text).filter((words) => !isCommand(words))).toEqual([
      "no-such thing",
      "chart draw",
    ]);
  });
});
