import { isSerial } from "@sagascope/core/internal/words";

/** What a subject's page is about. */
export interface SubjectKey {
  readonly subject: string;
  /** Says which is meant, if several things have the same number. */
  readonly machineId?: string | undefined;
}

/** Only a number needs its machine. The pages of any other subject share their URLs and their cached reads. */
export function subjectKeyOf({ subject, machineId }: SubjectKey): SubjectKey {
  return machineId !== undefined && isSerial(subject) ? { subject, machineId } : { subject };
}

/** The URL parameter that keeps a link within the story of this instance. */
export function machineParamOf(key: SubjectKey): { readonly machine: string | undefined } {
  return { machine: subjectKeyOf(key).machineId };
}
