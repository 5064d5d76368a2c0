// The settings and the client for sibling consoles, which the console and `doctor` share. Not published.
export { callSibling, type SiblingFailure, type SiblingQuery } from "./call-sibling.ts";
export {
  type Sibling,
  type SiblingSettings,
  siblingsOf,
  siblingTokensProblem,
  siblingUrlsProblem,
} from "./sibling-settings.ts";
