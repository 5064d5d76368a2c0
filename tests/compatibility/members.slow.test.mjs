// Each line of members.txt names a released class or interface, and then its members. Names are never removed.
import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { listPublicMembers } from "./members.mjs";

const RELEASED = readFileSync(new URL("members.txt", import.meta.url), "utf8")
  .trim()
  .split(/\r?\n/)
  .map((line) => line.split(" "))
  .flatMap(([owner, ...members]) => members.map((member) => `${owner}.${member}`));

const ownerOf = (name) => name.split(".")[0];
const withoutMark = (name) => name.replace(/\?$/, "");

let current;
beforeAll(() => {
  current = listPublicMembers();
}, 240_000);

/** The members that a user's implementation of a released interface may lack, and must now have. */
function newlyRequired(released) {
  const [known, owners] = [new Set(released), new Set(released.map(ownerOf))];
  const required = current.filter(
    ({ name, isOfInterface }) => isOfInterface && !name.endsWith("?"),
  );
  return [...new Set(required.map(({ name }) => name))].filter(
    (name) => owners.has(ownerOf(name)) && !known.has(name),
  );
}

it("no member of a released class or interface has been removed", () => {
  const names = new Set(current.map(({ name }) => withoutMark(name)));
  expect(RELEASED.filter((name) => !names.has(withoutMark(name)))).toEqual([]);
});

it("no released interface has gained a required member (make it optional, or put it on a new type)", () => {
  expect(newlyRequired(RELEASED)).toEqual([]);
  expect(newlyRequired(RELEASED.filter((name) => name !== "Client.wake"))).toEqual(["Client.wake"]);
});
