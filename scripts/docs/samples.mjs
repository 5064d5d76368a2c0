import ts from "typescript";

const SAMPLE = /^```(?:ts|typescript)\b.*\n([\s\S]*?)^```/gm;
const PROJECT_PART = /^(?:import .*\n|\n)*(?=\w+:)/;
/** The code that opens a wrapped project fragment. It is one line, so that the sample keeps its line numbers. */
const PROJECT_START = [
  'import { createEnvelope, defineProject } from "sagascope";',
  'import { toBroker } from "sagascope/brokers";',
  'import { z } from "zod";',
  'defineProject({ name: "shop",',
].join(" ");

/**
 * Extract the TypeScript samples of a Markdown page. A sample that starts with `key:` after its imports is a project
 * fragment, and is wrapped in `defineProject`.
 *
 * @returns each sample's code, and the page's line number of its first line
 */
export function findSamples(markdown) {
  return [...markdown.matchAll(SAMPLE)].map(({ 1: code, index }) => ({
    code: PROJECT_PART.test(code) ? `${code.replace(PROJECT_PART, `$&${PROJECT_START}`)}});` : code,
    line: markdown.slice(0, index).split("\n").length + 1,
  }));
}

/** The type errors of a sample, each with its position on the page. */
export function findTypeErrors(program, { file, page, line }) {
  const source = program.getSourceFile(file);
  return [
    ...program.getSyntacticDiagnostics(source),
    ...program.getSemanticDiagnostics(source),
  ].map(({ start = 0, messageText }) => {
    const at = line + source.getLineAndCharacterOfPosition(start).line;
    return `${page}:${at}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`;
  });
}
