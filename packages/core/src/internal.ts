// `@sagascope/core/internal`: what the console and the CLI need beyond the public API. The packages do not publish this entry
// point, so its names may change in any commit.
export { csvText } from "./kernel/csv-text.ts";
