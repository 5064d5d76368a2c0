import { expect, it } from "vitest";
import { matchesOf } from "./matches.ts";
import type { Trial } from "./summary.ts";

const entrants = [
  { name: "ours", kind: "library" },
  { name: "dbos", kind: "library" },
  { name: "ours over HTTP", kind: "server" },
  { name: "restate", kind: "server" },
  { name: "ours from XState", kind: "xstate" },
  { name: "ours in two processes", kind: "variant" },
  { name: "ours on sagaBuilder", kind: "builder" },
] as const;

function sidesOf(...names: string[]) {
  const trials = names.map(
    (contender) => ({ contender, isOurs: contender.startsWith("ours") }) as Trial,
  );
  return matchesOf(trials, entrants).map((match) =>
    match.trials.map(({ contender, isOurs }) => (isOurs ? `[${contender}]` : contender)),
  );
}

it("matchesOf groups benchmark contenders by kind (library or server), and pairs Sagascope's other ways to write a saga with its default", () => {
  expect(sidesOf(...entrants.map(({ name }) => name))).toEqual([
    ["[ours]", "dbos"],
    ["[ours in two processes]", "dbos"],
    ["[ours over HTTP]", "restate"],
    ["[ours from XState]", "ours"],
    ["[ours]", "ours on sagaBuilder"],
  ]);
});

it("matchesOf omits a comparison that has no trials", () => {
  expect(sidesOf("ours", "dbos")).toEqual([["[ours]", "dbos"]]);
});
