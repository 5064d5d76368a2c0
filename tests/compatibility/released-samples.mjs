import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { findSamples } from "../../scripts/docs/samples.mjs";

export const SAMPLES_FOLDER = path.join(import.meta.dirname, "samples");

/** The documented samples of all releases, each with the file and line at which it is stored. */
export function readReleasedSamples() {
  return readdirSync(SAMPLES_FOLDER)
    .filter((name) => name.endsWith(".txt"))
    .flatMap((name) => {
      const text = readFileSync(path.join(SAMPLES_FOLDER, name), "utf8").replaceAll("\r\n", "\n");
      return findSamples(text).map((sample) => ({ ...sample, page: `samples/${name}` }));
    });
}
