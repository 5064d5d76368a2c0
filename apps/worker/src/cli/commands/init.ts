import { defineCommand } from "../command.ts";
import { flag } from "../options.ts";

export const init = defineCommand({
  summary: "Create a small saga, its test and sagascope.config.ts here; overwrites nothing.",
  usage: "[--docker]",
  options: { docker: flag("also create a Dockerfile and a production compose file") },
  ignoresEnv: true,
  run: async ({ options, cwd, output }) => {
    const { dependsOn, scaffold, STARTER_TEST } = await import("../../services/init/scaffold.ts");
    const { created, kept } = scaffold(cwd, { docker: options.docker });
    const lines = [
      ...created.map((file) => `created  ${file}`),
      ...kept.map((file) => `kept     ${file} (already exists)`),
      "",
      ...(created.includes(STARTER_TEST) && !dependsOn(cwd, "zod")
        ? ["Add zod:  npm install zod"]
        : []),
      "Run it:   npx sagascope dev",
      ...(created.includes(STARTER_TEST)
        ? [`Test it:  node --import sagascope/register --test ${STARTER_TEST}`]
        : []),
    ];
    output.result({ created, kept }, lines.join("\n"));
  },
});
