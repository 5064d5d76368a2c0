/** Identifies the dead letter of a saga step's call whose outcome is unknown. */
export function unknownOutcomeWorkKey(
  machineId: string,
  subject: string,
  step: string,
  revision: number,
): string {
  return `call:${machineId}/${subject}/${step}/${revision}`;
}
