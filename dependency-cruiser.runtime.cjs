// The rules on what an entry point loads. They need a run of their own, because the rules in
// dependency-cruiser.config.cjs also follow imports of types, which load nothing.
const { options } = require("./dependency-cruiser.config.cjs");

module.exports = {
  forbidden: [
    {
      name: "postgres-client-loads-no-engine",
      severity: "error",
      comment: "move the name or reader that the client needs to a leaf file, as in ports/",
      from: { path: "^packages/sagascope/src/client-postgres\\.ts$" },
      to: { path: "node_modules/xstate/|^packages/core/src/planner/", reachable: true },
    },
  ],
  options: { ...options, tsPreCompilationDeps: false },
};
