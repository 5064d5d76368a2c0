/**
 * The source code of the worker thread that processes documents. It is a string because this module runs as TypeScript
 * source, as compiled CommonJS and inside the console's bundle, which have no entry file in common. The thread only
 * calls libraries; logic belongs with the callers.
 */
export const THREAD_SOURCE = `
const { parentPort, workerData: origin } = require("node:worker_threads");
const { createRequire } = require("node:module");

function load(name) {
  let missing;
  // The npm package has the AsyncAPI tools in its console, so the CLI needs no second copy.
  for (const base of [origin, new URL("../../../../console/", origin)]) {
    try {
      return createRequire(base)(name);
    } catch (error) {
      if (error.code !== "MODULE_NOT_FOUND") throw error;
      missing ??= error;
    }
  }
  throw missing;
}

let parser;
const getParser = ({ Parser }) => (parser ??= new Parser());
const errorsOf = (diagnostics) =>
  diagnostics
    .filter(({ severity }) => severity === 0)
    .map(({ path, message }) => ({ field: path.join("."), problem: message }));

const jobs = {
  yaml: (yaml, { text, options }) => yaml.parse(text, options),
  toYaml: (yaml, json) => yaml.stringify(JSON.parse(json)),
  line(yaml, { text, path }) {
    const lineCounter = new yaml.LineCounter();
    const document = yaml.parseDocument(text, { lineCounter, uniqueKeys: false });
    const open = (node) => (yaml.isAlias(node) ? node.resolve(document) : node);
    const find = (node, name) => {
      if (yaml.isSeq(node)) return { key: node.items[name], value: node.items[name] };
      if (!yaml.isMap(node)) return undefined;
      const named = (wanted) => node.items.find(({ key }) => key?.source === wanted);
      const merged = open(named("<<")?.value);
      const bases = yaml.isSeq(merged) ? merged.items : [merged];
      return named(name) ?? bases.map((base) => find(open(base), name)).find(Boolean);
    };
    let pair = { key: document.contents, value: document.contents };
    for (const name of path) {
      const next = find(open(pair.value), name);
      if (!next?.key?.range) break;
      pair = next;
    }
    return lineCounter.linePos(pair.key.range[0]).line;
  },
  convert({ convert }, text) {
    console.warn = () => {}; // it warns about every parameter type, which AsyncAPI 3 does not support
    return JSON.stringify(convert(JSON.parse(text), "3.0.0"));
  },
  validate: async (library, text) => errorsOf(await getParser(library).validate(text)),
  async parse(library, text) {
    const { document, diagnostics } = await getParser(library).parse(text);
    return { parsed: document && library.stringify(document), problems: errorsOf(diagnostics) };
  },
};

parentPort.on("message", async ({ job, library, input }) => {
  try {
    parentPort.postMessage({ result: await jobs[job](load(library), input) });
  } catch ({ message, code }) {
    parentPort.postMessage({ error: { message, code } });
  }
});
`;
