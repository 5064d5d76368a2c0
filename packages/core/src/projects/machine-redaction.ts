import type { RedactionSettings } from "../kernel/redaction/redaction-settings.ts";
import type { MachineDefinition } from "./project.ts";

/** A machine's redaction settings: its own or else the project's, plus its `redactKeys`. */
export function machineRedactionOf(
  { redaction, redactKeys = [] }: MachineDefinition,
  common: RedactionSettings = {},
): RedactionSettings {
  const settings = redaction ?? common;
  if (redactKeys.length === 0) return settings;
  return { ...settings, extraKeys: [...(settings.extraKeys ?? []), ...redactKeys] };
}
