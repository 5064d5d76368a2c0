// Each line of members.txt names a released class or interface, and then its members. Names are never removed.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { listPublicMembers } from "./members.mjs";

it("no member of a released class or interface has been removed", { timeout: 240_000 }, () => {
  const released = readFileSync(new URL("members.txt", import.meta.url), "utf8")
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(" "))
    .flatMap(([owner, ...members]) => members.map((member) => `${owner}.${member}`));
  const current = new Set(listPublicMembers());
  expect(released.filter((member) => !current.has(member))).toEqual([]);
});
