import { expect, it } from "vitest";
import { toGroups } from "./palette-answer.ts";

type Answer = Parameters<typeof toGroups>[0];
type Hit = Answer["groups"][number]["hits"][number];

const HIT = { id: "a", title: "a", subtitle: "", href: "/", exact: true, at: undefined };

it.each<[Pick<Hit, "kind" | "phase" | "attention">, string | undefined]>([
  [{ kind: "instance", phase: "running" }, "active"],
  [{ kind: "instance", phase: "compensated" }, "compensated"],
  [{ kind: "instance", phase: "running", attention: "letters" }, "needs attention"],
  [{ kind: "subject", phase: "completed" }, undefined],
  [{ kind: "machine" }, undefined],
])("shows the status of %j, never how well it matched", (hit, status) => {
  const group = { kind: hit.kind, hits: [{ ...HIT, ...hit }], more: false };
  const [first] = toGroups({ groups: [group] } as unknown as Answer);
  expect(first?.items.map(({ aside }) => aside)).toEqual([status]);
});
