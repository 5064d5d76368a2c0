import type { Report, World } from "../world.ts";
import type { Action, Taken } from "./actions.ts";

export type Meanwhile = () => Promise<unknown>;

/** An operator's view of the system. */
export interface Desk {
  readonly world: World;
  /** In order. */
  readonly taken: Taken[];
  /** Wait until the workers have run the stored commands. */
  runCommands(): Promise<void>;
  /** Do something between the plan and the commit of a command that has just been stored, or as near to that as possible. */
  beforeCommit(commandId: string, meanwhile: Meanwhile): Promise<void>;
  /** Wait until neither the workers nor the providers have work left, and report on each family. */
  rest(): Promise<readonly Report[]>;
}

/** Returns the actions to consider for a family, best first. The first one that its dry run allows is taken. */
export type Operator = (root: Report, desk: Desk) => Promise<readonly Action[]>;

/** Yields what is wrong with a family after these actions. */
export type FamilyRule = (root: Report, taken: readonly Taken[]) => Iterable<string>;
