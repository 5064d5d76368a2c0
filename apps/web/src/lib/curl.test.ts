import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { eventCurl, startCurl } from "./curl.ts";

const withShell = it.skipIf(process.platform === "win32");
const TEXT = `it's $(echo x) \`echo y\` "$HOME" \\ !\nü`;

/** The arguments that a real shell passes to `curl`. */
function argumentsOf(command: string): readonly string[] {
  const script = `TOKEN=t0; curl() { printf '%s\\0' "$@"; }\n${command}`;
  return execFileSync("sh", ["-c", script], { encoding: "utf8" }).split("\0").slice(0, -1);
}

withShell(
  "eventCurl builds a curl command that preserves shell metacharacters in the event and sends a new event id on each run",
  () => {
    const event = { id: "fixed", type: TEXT, data: { note: TEXT } };
    const command = eventCurl("http://console", "it's/a", event);
    const words = argumentsOf(command);
    const header = (name: string, of = words) =>
      of.find((word) => word.startsWith(`${name}: `))?.slice(name.length + 2) ?? "";
    expect(words[1]).toBe("http://console/api/events/it's%2Fa");
    expect(header("authorization")).toBe("Bearer t0");
    expect(header("ce-type")).toMatch(/^[!-~]+$/);
    expect(decodeURIComponent(header("ce-type"))).toBe(TEXT);
    expect(JSON.parse(words.at(-1) ?? "")).toEqual(event.data);
    expect(header("ce-id")).not.toBe(header("ce-id", argumentsOf(command)));
  },
);

withShell(
  "startCurl builds a curl command with an empty JSON body when the machine takes no input",
  () => {
    expect(argumentsOf(startCurl("http://console", "m", "a/b", undefined))).toEqual([
      ...["-i", "http://console/api/v1/machines/m/instances/a%2Fb/start"],
      ...["-H", "authorization: Bearer t0", "-H", "content-type: application/json"],
      ...["--data-raw", "{}"],
    ]);
  },
);
