import path from "node:path";
import { expect, it } from "vitest";
import { COMMANDS } from "./commands.ts";
import { commandText } from "./help.ts";

const PAGE = path.join(import.meta.dirname, "../../../../docs/reference/cli.md");
const UPDATE = "npx vitest run --project unit cli-reference -u";

const INTRODUCTION = `# CLI reference

<!-- Generated from the commands' help. To update: ${UPDATE} -->

Run commands as \`npx sagascope <command>\`. Each takes \`--help\`, and \`--json\` for one line of JSON.
See also the [environment variables](settings.md).

The exit code is 0 on success, 1 if the operation failed, and 2 if it was invalid or refused.
[\`project check --history\`](deploy-preview.md) exits with 3 if it finds a difference.
`;

it(`the CLI reference matches the commands' help (update: ${UPDATE})`, async () => {
  const sections = Object.entries(COMMANDS).map(
    ([name, command]) => `## ${name}\n\n\`\`\`text\n${commandText(name, command)}\n\`\`\`\n`,
  );
  await expect([INTRODUCTION, ...sections].join("\n")).toMatchFileSnapshot(PAGE);
});
