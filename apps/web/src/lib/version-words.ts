/** The version under which a chart that declares none is stored. */
const NO_VERSION = "0.0.0";

/** ` v1.2.0`, to follow a machine's name. Empty if its chart declares no version. */
export function versionSuffix(version: string | null | undefined): string {
  return version && version !== NO_VERSION ? ` v${version}` : "";
}
