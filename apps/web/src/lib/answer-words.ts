/** What an operator's answer says about a step, to follow its name. */
export const FINDINGS = {
  kept: "stays in effect",
  undone: "was undone by hand",
  "no-effect": "had no effect",
} as const;
