import { argumentsOf } from "../arguments.ts";
import type { Command } from "../command.ts";

/** `sagascope init` */
export const init: Command = {
  summary: "Create a small saga, its test and sagascope.config.ts here; overwrites nothing.",
  usage: "[--docker]",
  options: { docker: { type: "boolean" } },
  help: { docker: "also create a Dockerfile and a production compose file" },
  ignoresEnv: true,
  run: async ({ options, positionals, cwd, output }) => {
    const { scaffold, STARTER_TEST } = await import("../../services/init/scaffold.ts");
    argumentsOf(positionals, []);
    const { created, kept } = scaffold(cwd, { docker: options.docker === true });
    const lines = [
      ...created.map((file) => `created  ${file}`),
      ...kept.map((file) => `kept     ${file} (already exists)`),
      "",
      "Run it:   npx sagascope dev",
      ...(created.includes(STARTER_TEST)
        ? [`Test it:  node --import sagascope/register --test ${STARTER_TEST}`]
        : []),
    ];
    output.result({ created, kept }, lines.join("\n"));
  },
};
