import { expect, it } from "vitest";
import { toGroups } from "./palette-groups.ts";

type Answer = Parameters<typeof toGroups>[0];
type Hit = Answer["groups"][number]["hits"][number];

const HIT = { id: "a", title: "a", subtitle: "", href: "/", exact: true, at: undefined };

it.each<[Pick<Hit, "kind" | "displayStatus" | "attention">, string | undefined]>([
  [{ kind: "instance", displayStatus: "active" }, "Active"],
  [{ kind: "instance", displayStatus: "outcome_unknown" }, "Outcome unknown"],
  [{ kind: "subject", displayStatus: "stuck", attention: "letters" }, "Stuck"],
  [{ kind: "subject", displayStatus: "completed", attention: "letters" }, "Completed"],
  [{ kind: "machine" }, undefined],
])(
  "toGroups labels the search hit %j with its status, never with how well it matched",
  (hit, status) => {
    const group = { kind: hit.kind, hits: [{ ...HIT, ...hit }], more: false };
    const [first] = toGroups({ groups: [group] } as unknown as Answer);
    expect(first?.items.map(({ aside }) => aside)).toEqual([status]);
  },
);
