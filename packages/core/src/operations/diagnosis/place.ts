/** Identifies an instance. */
export interface Position {
  readonly machineId: string;
  readonly subject: string;
}

/** A step of a saga, or an item of a `forEach`. Empty for any other machine. */
export interface StepPlace {
  readonly step?: string | undefined;
  readonly item?: number | undefined;
  /** Set if it is about the step's compensation. */
  readonly isCompensation?: true | undefined;
}

/** One level of a path through a family: an instance, and its step that leads to the next level or has the problem. */
export interface PathLevel extends Position, StepPlace {}

/** Whether a row belongs to this instance. */
export function isAt(at: Position): (row: Partial<Position>) => boolean {
  return ({ machineId, subject }) => machineId === at.machineId && subject === at.subject;
}
