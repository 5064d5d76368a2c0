import { dependsOnSoak, isSoakOnly, listTestFiles } from "./test-files.mjs";

const FAMILIES = /\/simulation\/families\.slow\.test/;
/** Half of the full size of the file that {@link FAMILIES} matches. */
const FAMILIES_PER_PART = 1_000;

/**
 * The parts of the soak, each of which must end within 40 minutes on two cores.
 *
 * - `files`: the part runs these at full size, unless an earlier part has them, or they would run exactly as in CI.
 * - `suite`: instead, the part runs this suite of `run-suites.mjs` in every tier, at normal size.
 * - `tools`: what `.ci/run` installs and starts for the part.
 */
const PARTS = {
  races: { files: /\/acceptance\/races\// },
  "families-1": { files: FAMILIES, env: (seed) => familySeeds(seed) },
  "families-2": { sameAs: "families-1", env: (seed) => familySeeds(seed + FAMILIES_PER_PART) },
  simulation: { files: /\/acceptance\/(simulation|deploys)\// },
  faults: { files: /^scripts\/faults\//, tools: ["brokers"] },
  package: { files: /^e2e\/specs\/installed-/, tools: ["chromium", "node-24", "image", "python3"] },
  browser: { files: /^e2e\//, tools: ["chromium", "brokers"] },
  kafka: { files: /kafka/, tools: ["kafka", "kafka-3.9", "openssl"] },
  brokers: {
    files: /^(packages\/core\/src\/brokers|examples|bench)\//,
    tools: ["brokers", "kafka", "elasticmq", "moto", "openssl"],
  },
  worker: {
    files: /^(apps\/worker|scripts)\//,
    tools: ["brokers", "pgbouncer", "openssl", "kubernetes"],
  },
  "hostile-input": { files: /^apps\/web\/src\/app\/hostile-input/ },
  console: { files: /^apps\/web\// },
  runtime: { files: /^packages\/core\/src\/runtime\//, tools: ["brokers", "kafka", "elasticmq"] },
  core: { files: /./ },
  "postgres-15": { suite: "sql", tools: ["postgres-15", "brokers", "pgbouncer", "openssl"] },
  "rabbitmq-4": { suite: "rabbitmq", tools: ["rabbitmq-4", "brokers", "openssl"] },
  clients: { suite: "clients", tools: ["brokers", "kafka", "elasticmq", "moto", "openssl"] },
};

export const PART_NAMES = Object.keys(PARTS);

/** @returns {{ files?: string[], suite?: string, tools: string[], env: (seed: number) => object }} */
export function getPart(name) {
  if (!Object.hasOwn(PARTS, name))
    throw new Error(`the soak has no part '${name}'; use one of: ${PART_NAMES.join(", ")}`);
  const { suite, sameAs = name, tools = [], env = () => ({}) } = PARTS[name];
  if (suite) return { suite, tools, env };
  const files = listTestFiles().filter(
    (file) => ownerOf(file) === sameAs && (isSoakOnly(file) || dependsOnSoak(file)),
  );
  return { files, tools, env };
}

function ownerOf(file) {
  return PART_NAMES.find((name) => PARTS[name].files?.test(file));
}

function familySeeds(first) {
  return { SAGASCOPE_TEST_FAMILY_SEEDS: `${first}-${first + FAMILIES_PER_PART - 1}` };
}
