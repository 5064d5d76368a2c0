import { describe, expect, it } from "vitest";
import { getEnvMode } from "../../cli/env-mode.ts";
import { buildProgramEnv, buildWorkerEnv, type StackSettings } from "./stack-settings.ts";

const SETTINGS: StackSettings = {
  root: "/opt/sagascope",
  dataDir: "/shop/.sagascope",
  port: 0,
  host: "127.0.0.1",
  databaseUrl: undefined,
  project: "/shop/sagascope.config.ts",
  demo: "none",
  sealKeys: undefined,
  authSecret: undefined,
  consoleUrl: undefined,
  variables: { PATH: "/bin", PORT: "0", DATABASE_URL: "" },
};
const FACTS = {
  port: 4280,
  consoleUrl: "http://localhost:4280",
  databaseUrl: "postgresql://localhost/sagascope",
  sealKeys: "k1:key",
  authSecret: "secret",
  ingestToken: "sgs_token",
  worldPort: undefined,
};

describe("buildProgramEnv", () => {
  it("passes on the environment, overridden by the values determined at startup", () => {
    expect(buildProgramEnv(SETTINGS, FACTS)).toMatchObject({
      PATH: "/bin",
      PORT: "4280",
      DATABASE_URL: "postgresql://localhost/sagascope",
      SAGASCOPE_DATA: "/shop/.sagascope",
      SAGASCOPE_PROJECT: "/shop/sagascope.config.ts",
      SAGASCOPE_URL: "http://localhost:4280",
      SAGASCOPE_INGEST_TOKEN: "sgs_token",
      SAGASCOPE_SEAL_KEYS: "k1:key",
      BETTER_AUTH_SECRET: "secret",
    });
  });

  it("sets WORLD_PORT and WORLD_URL only if the demo's simulated services run", () => {
    expect(buildProgramEnv(SETTINGS, FACTS)).not.toHaveProperty("WORLD_URL");
    expect(buildProgramEnv(SETTINGS, { ...FACTS, worldPort: 4290 })).toMatchObject({
      WORLD_PORT: "4290",
      WORLD_URL: "http://127.0.0.1:4290",
    });
  });
});

describe("buildWorkerEnv", () => {
  it("lets the worker read the stack's env files, and PORT from them, although its NODE_ENV is production", () => {
    const env = buildWorkerEnv(
      { ...SETTINGS, envMode: "development", envFileNames: ["PORT"] },
      FACTS,
    );
    expect(env).toMatchObject({ NODE_ENV: "production", PORT: undefined });
    expect(getEnvMode("/shop", env, "stated")).toBe("development");
  });
});
