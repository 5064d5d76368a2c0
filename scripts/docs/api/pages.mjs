import path from "node:path";
import { ReflectionKind } from "typedoc";
import { convert } from "./convert.mjs";
import { entryOf } from "./entry.mjs";

/** Each page lists its `first` exports, and then the others by name. A type is described after the first entry that mentions it. */
const PAGES = [
  {
    entryPoint: "sagascope",
    file: "api.md",
    first: [
      "defineSaga",
      "RetryPolicy",
      "defineProject",
      "fromXState",
      "defineMachine",
      "createClient",
      "shareOf",
    ],
    introduction: `This page covers sagas, machines, projects and the client. Other [entry points](package.md#entry-points) have their own pages:
[worker](api/worker.md), [testing](api/testing.md), [brokers](api/brokers.md), [outbox](api/outbox.md) and [postgres](api/postgres.md).
Signatures leave out the type arguments that TypeScript infers.

\`sagascope/client\` (HTTP only) and \`sagascope/client/postgres\` export \`createClient\` without the engine.
\`assign\`, \`cancel\`, \`enqueueActions\` and \`raise\` are re-exported from XState.

The low-level \`sagascope/core\` is documented in its type declarations. Its functions take what \`parseChart\`, \`parseSealKeys\`, \`jsonLogger\` and \`silentLogger\` from \`sagascope/core\` provide.`,
  },
  {
    entryPoint: "sagascope/worker",
    file: "api/worker.md",
    first: ["startWorker"],
    introduction: "A [worker in your process](../package.md#a-worker-inside-your-application).",
  },
  {
    entryPoint: "sagascope/testing",
    file: "api/testing.md",
    first: ["createMemoryEngine"],
    introduction: "The [in-memory engine](../../how-to/test-a-project.md).",
  },
  {
    entryPoint: "sagascope/brokers",
    file: "api/brokers.md",
    first: [],
    introduction:
      "[Brokers](../../how-to/use-a-broker.md), [dead-letter sources](../../how-to/dead-letter-sources.md) and [feed sinks](../../how-to/feeds.md).",
  },
  {
    entryPoint: "sagascope/outbox",
    file: "api/outbox.md",
    first: ["createOutboxRelay", "createOutboxQueue"],
    introduction:
      "[Table relays and queues](../../how-to/transactional-outbox.md). See also their [defaults and presets](../outbox-presets.md).",
  },
  {
    entryPoint: "sagascope/postgres",
    file: "api/postgres.md",
    first: ["publishEvents", "publishMessages"],
    introduction:
      "Publishing in [your transaction](../../how-to/use-the-client.md#join-a-transaction), and outbox tables. The engine's stores, with `registerProject` and `keepRegistered`, are documented in the type declarations.",
  },
];
/** Types that users pass along without looking inside. */
const OPAQUE = ["Project", "MemoryDatabase", "MemoryWorker", "EngineInspection"];
const VALUE = ReflectionKind.Function | ReflectionKind.Class | ReflectionKind.Variable;

/** The paths of the API reference's pages. */
export const API_PAGES = PAGES.map(({ file }) => `docs/reference/${file}`);

/**
 * @param {import("typescript").Program} program
 * @returns {Promise<[string, string][]>} the path and text of each page
 */
export async function renderApiPages(program) {
  const project = await convert(
    program,
    PAGES.map(({ entryPoint }) => entryPoint),
  );
  const exportsOf = (name) =>
    project
      .getChildByName([name])
      .children.map((one) => (one.isReference() ? one.getTargetReflectionDeep() : one));
  /** The page that describes each type. */
  const homes = new Map();
  return PAGES.map((page, index) => {
    const declarations = [page.entryPoint, "types"].flatMap(exportsOf);
    return [API_PAGES[index], renderPage(page, declarations, homes)];
  });
}

/**
 * @param {(typeof PAGES)[number]} page
 * @param {import("typedoc").DeclarationReflection[]} declarations
 * @param {Map<string, string>} homes
 */
function renderPage({ entryPoint, file, first, introduction }, declarations, homes) {
  const types = new Map(
    declarations
      .filter((one) => !one.kindOf(VALUE) && !OPAQUE.includes(one.name))
      .map((one) => [one.name, one]),
  );
  const rank = ({ name }) => (first.includes(name) ? first.indexOf(name) : first.length);
  const values = declarations
    .filter((one) => one.kindOf(VALUE))
    .toSorted((one, other) => rank(one) - rank(other) || one.name.localeCompare(other.name, "en"));

  const linkToType = (name) => {
    const home = homes.get(name);
    const target = home === file ? "" : path.posix.relative(path.posix.dirname(file), home);
    return `[\`${name}\`](${target}#type-${name.toLowerCase()})`;
  };
  const rowOwners = new Map();
  const sections = (declaration) => {
    const { text, mentions } = entryOf(declaration, rowOwners);
    const fresh = [...mentions].filter((name) => types.has(name) && !homes.has(name));
    for (const name of fresh) homes.set(name, file);
    const links = [...mentions]
      .filter((name) => homes.has(name) && name !== declaration.name)
      .map(linkToType);
    return [
      `## ${declaration.kindOf(VALUE) ? "" : "Type "}\`${declaration.name}\``,
      text,
      ...(links.length === 0 ? [] : [`Types: ${links.join(", ")}`]),
      ...fresh.flatMap((name) => sections(types.get(name))),
    ];
  };
  return `${[
    `# API reference: ${entryPoint}`,
    "<!-- Generated from the doc comments with TypeDoc. To update: npm run docs -->",
    introduction,
    values.map(({ name }) => `[\`${name}\`](#${name.toLowerCase()})`).join(", "),
    ...values.flatMap(sections),
  ].join("\n\n")}\n`;
}
