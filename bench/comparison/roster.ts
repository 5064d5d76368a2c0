import { existsSync, readFileSync } from "node:fs";
import { FIGURES, type Figure } from "../contenders/contender.ts";

/** The environment variable that a contender requires, in addition to PostgreSQL. */
export type Need = "REDIS_URL" | "ABSURD_SQL" | "RESTATE_SERVER" | "TEMPORAL_CLI";

/**
 * How an application reaches a contender, which determines the contenders that it is compared with; see `matchesOf`.
 */
export type Kind = "library" | "variant" | "server" | "xstate" | "builder";

/** A contender and the workloads (`figures`) that it takes part in. */
export interface Entrant {
  readonly name: string;
  readonly isOurs: boolean;
  readonly kind: Kind;
  readonly figures: readonly Figure[];
  readonly need?: Need;
  /** The URL of a module that exports `openContender`. */
  readonly module: string;
}

const MESSAGES: readonly Figure[] = ["drain", "idle"];
const WORKFLOWS: readonly Figure[] = ["workflows", "alone"];

const OURS = [
  { variant: "", file: "sagascope.ts", kind: "library", figures: FIGURES },
  { variant: "over HTTP", file: "sagascope-http.ts", kind: "server", figures: WORKFLOWS },
  { variant: "from XState", file: "sagascope-xstate.ts", kind: "xstate", figures: WORKFLOWS },
  { variant: "on sagaBuilder", file: "sagascope-builder.ts", kind: "builder", figures: WORKFLOWS },
  {
    variant: "without step events",
    file: "sagascope-no-step-events.ts",
    kind: "variant",
    figures: WORKFLOWS,
  },
  {
    variant: "in two processes",
    file: "sagascope-two-processes.ts",
    kind: "variant",
    figures: WORKFLOWS,
  },
  {
    variant: "with two workers",
    file: "sagascope-two-workers.ts",
    kind: "variant",
    figures: WORKFLOWS,
  },
] as const;
const PEERS: readonly {
  readonly package: string;
  /** Set if a package is run in more than one configuration. */
  readonly variant?: string;
  readonly file: string;
  /** How an application reaches the peer; default `library`. */
  readonly kind?: Kind;
  readonly figures: readonly Figure[];
  readonly need?: Need;
}[] = [
  { package: "graphile-worker", file: "graphile-worker.ts", figures: MESSAGES },
  { package: "pg-boss", file: "pg-boss.ts", figures: MESSAGES },
  { package: "bullmq", file: "bullmq.ts", figures: MESSAGES, need: "REDIS_URL" },
  { package: "bullmq", variant: "on Postgres", file: "bullmq-postgres.ts", figures: MESSAGES },
  { package: "pg-transactional-outbox", file: "pg-transactional-outbox.ts", figures: MESSAGES },
  {
    package: "@restatedev/restate-sdk",
    file: "restate.ts",
    figures: WORKFLOWS,
    need: "RESTATE_SERVER",
    kind: "server",
  },
  {
    package: "@temporalio/worker",
    file: "temporal.ts",
    figures: WORKFLOWS,
    need: "TEMPORAL_CLI",
    kind: "server",
  },
  { package: "absurd-sdk", file: "absurd.ts", figures: WORKFLOWS, need: "ABSURD_SQL" },
  { package: "openworkflow", file: "openworkflow.ts", figures: WORKFLOWS },
  { package: "@dbos-inc/dbos-sdk", file: "dbos.ts", figures: WORKFLOWS },
];

const BENCH = new URL("../", import.meta.url);
const inBench = (path: string) => new URL(path, BENCH);

/** @throws {Error} if the peers are not installed */
export function requirePeers(): void {
  if (!existsSync(inBench("peers/node_modules"))) {
    throw new Error("the peers are not installed: cd bench/peers && npm ci");
  }
}

/**
 * All available contenders, each named after its package and version.
 *
 * @throws {Error} if the peers are not installed
 */
export function readRoster(): readonly Entrant[] {
  requirePeers();
  const ours = readJson<{ version: string }>("../package.json");
  const { dependencies } = readJson<{ dependencies: Record<string, string> }>("peers/package.json");
  return [
    ...OURS.map((one) => ({
      ...one,
      name: `sagascope ${ours.version} ${one.variant}`.trim(),
      isOurs: true,
      module: inBench(`contenders/${one.file}`).href,
    })),
    ...PEERS.map((peer) => ({
      ...peer,
      name: `${peer.package} ${dependencies[peer.package]} ${peer.variant ?? ""}`.trim(),
      isOurs: false,
      kind: peer.kind ?? "library",
      module: inBench(`peers/${peer.file}`).href,
    })),
  ];
}

function readJson<Shape>(path: string): Shape {
  return JSON.parse(readFileSync(inBench(path), "utf8")) as Shape;
}
