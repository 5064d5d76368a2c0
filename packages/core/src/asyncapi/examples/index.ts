// An entry point of its own, so that only the programs that make examples load the sampler.

export { type MessageExample, messageExample } from "./message-example.ts";
export { exampleOf, mismatchWords, type SchemaExample, withinCpuLimit } from "./schema-example.ts";
export { withExamples } from "./with-examples.ts";
