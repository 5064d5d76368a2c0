import { approvalText } from "../approval-text.ts";
import type { ListedApproval, OperatorClient } from "../client/operator-client.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { type Command, defineCommand } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { flag, text } from "../options.ts";

export const approvalsList = defineCommand({
  summary: "List the requests for approval that are neither used nor expired.",
  usage: "",
  options: CLIENT_OPTIONS,
  run: (invocation) =>
    withClient(invocation, async (client) => {
      const approvals = await client.listApprovals();
      const texts: string[] = [];
      for (const request of approvals) texts.push(await describe(client, request));
      invocation.output.result(
        { count: approvals.length, approvals },
        texts.join("\n\n") || "no requests for approval",
      );
    }),
});

export const approvalsApprove = decisionCommand(
  "approved",
  "Approve another person's request. Needs --console, because the token identifies you.",
);

export const approvalsReject = decisionCommand(
  "rejected",
  "Reject a request, or withdraw your own. Needs --console.",
);

function decisionCommand(decision: "approved" | "rejected", summary: string): Command {
  return defineCommand({
    summary,
    usage: "ID --yes [--reason TEXT]",
    arguments: ["ID"],
    options: {
      ...CLIENT_OPTIONS,
      yes: flag("confirm the decision"),
      reason: text("the reason, for the audit log"),
    },
    run: async (invocation) => {
      const { args, options, output } = invocation;
      if (!options.yes)
        throw new UsageError(
          "review the request with 'sagascope approvals list', then confirm with --yes",
        );
      await withClient(invocation, async (client) => {
        const find = async () => (await client.listApprovals()).find(({ id }) => id === args.ID);
        const request = await find();
        if (request === undefined)
          throw new NotFoundError(`no open request for approval has the id '${args.ID}'`);
        await client.decideApproval(request, decision, options.reason);
        const decided = (await find()) ?? { ...request, state: decision };
        output.result(decided, await describe(client, decided));
      });
    },
  });
}

async function describe(client: OperatorClient, request: ListedApproval): Promise<string> {
  const { dryRunId } = request;
  return approvalText(request, dryRunId === null ? undefined : await client.findJob(dryRunId));
}
