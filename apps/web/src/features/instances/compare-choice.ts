/** An instance selected in the list. */
export interface ChosenInstance {
  readonly machineId: string;
  readonly subject: string;
}

/** Whether the selection can be compared, which requires exactly two instances of the same machine. */
export type CompareChoice =
  | { readonly kind: "none" }
  | { readonly kind: "pair"; readonly a: string; readonly b: string; readonly message: string }
  | { readonly kind: "not yet"; readonly message: string };

/** `machine/subject`, the form used in a comparison's URL. */
export function nameOf({ machineId, subject }: ChosenInstance): string {
  return `${machineId}/${subject}`;
}

/** Add the instance to the selection, or remove it if it is already selected. Keeps selection order. */
export function toggleChosen(
  chosen: readonly ChosenInstance[],
  { machineId, subject }: ChosenInstance,
): readonly ChosenInstance[] {
  const name = nameOf({ machineId, subject });
  const others = chosen.filter((each) => nameOf(each) !== name);
  return others.length < chosen.length ? others : [...chosen, { machineId, subject }];
}

/** Check whether the selection can be compared, with a status message for the user. */
export function readChoice(chosen: readonly ChosenInstance[]): CompareChoice {
  const [a, b] = chosen;
  if (a === undefined) return { kind: "none" };
  if (b === undefined) {
    return {
      kind: "not yet",
      message: `${a.subject} is selected. Select another instance of ${a.machineId}.`,
    };
  }
  if (chosen.length > 2) {
    return { kind: "not yet", message: `${chosen.length} are selected. Only two can be compared.` };
  }
  if (a.machineId !== b.machineId) {
    const message = `One is of ${a.machineId}, one of ${b.machineId}. Only two of one machine can be compared.`;
    return { kind: "not yet", message };
  }
  return {
    kind: "pair",
    a: nameOf(a),
    b: nameOf(b),
    message: `${a.subject} and ${b.subject} are selected.`,
  };
}
