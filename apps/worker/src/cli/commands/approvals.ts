import type { ListedApproval } from "../client/operator-client.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { type Command, defineCommand } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { flag, text } from "../options.ts";
import { fieldsText, timeText } from "../table-text.ts";

export const approvalsList = defineCommand({
  summary: "List the requests for approval that are neither used nor expired.",
  usage: "",
  options: CLIENT_OPTIONS,
  run: async (invocation) => {
    const approvals = await withClient(invocation, (client) => client.listApprovals());
    invocation.output.result(
      { count: approvals.length, approvals },
      approvals.map(approvalText).join("\n\n") || "no requests for approval",
    );
  },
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
      const decided = await withClient(invocation, async (client) => {
        const find = async () => (await client.listApprovals()).find(({ id }) => id === args.ID);
        const request = await find();
        if (request === undefined)
          throw new NotFoundError(`no open request for approval has the id '${args.ID}'`);
        await client.decideApproval(request, decision, options.reason);
        return (await find()) ?? { ...request, state: decision };
      });
      output.result(decided, approvalText(decided));
    },
  });
}

function approvalText(request: ListedApproval): string {
  const { id, state, decidedBy, permission, action, count, machineId, filter, dryRunId } = request;
  return fieldsText([
    ["request", id],
    ["state", decidedBy === null ? state : `${state} by ${decidedBy}`],
    ["action", action === null ? permission : JSON.stringify(action)],
    ...(count === null
      ? ([["erasure", request.targetId]] as const)
      : ([
          machineId === null
            ? (["dead letters", String(count)] as const)
            : (["instances", `${count} (machine ${machineId})`] as const),
          ["filter", JSON.stringify(filter)],
        ] as const)),
    ["options", JSON.stringify(request.options)],
    ...(dryRunId === null ? [] : [["dry run", `sagascope replay-job show ${dryRunId}`] as const]),
    ["by", request.requestedBy],
    ["reason", request.reason],
    ["expires", timeText(request.expiresAt)],
  ]);
}
