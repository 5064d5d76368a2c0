import { describe } from "vitest";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { type ReadPage, testReadStates, testRefusedRead } from "@/trpc/testing/read-states.tsx";
import { RulesCard } from "./rules-card.tsx";

const RULES: RouterOutputs["settings"]["redactionRules"] = [
  { project: "shop", machineId: undefined, settings: {}, registeredAt: new Date(0) },
];
const read: ReadPage = {
  page: <RulesCard />,
  path: "settings.redactionRules",
  unreadable: "The active rules",
  consequence: "Redaction still applies.",
  answer: RULES,
  shown: "shop",
  none: {
    answer: [],
    words: "No worker has reported its redaction rules yet. The built-in rules apply.",
  },
};

describe("RulesCard", () => {
  testReadStates(read);
  testRefusedRead(read);
});
