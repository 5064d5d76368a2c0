import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { Request } from "./request-stage.ts";
import { seededDraw } from "./retry-logic.ts";
import { resendField } from "./saga-names.ts";

/**
 * The `after` of a request with `retry`. One timer covers the timeout and the backoff, so the request stays in the
 * state that accepts its reply.
 */
export function resendTimer({ command, dataField }: Request, timeOut: JsonObject): JsonObject {
  const resend = {
    guard: `${dataField}CanResend`,
    target: "waiting",
    reenter: true,
    actions: [`${dataField}Resend`],
    meta: { publish: { type: command, dataFrom: dataField } },
  };
  return { [`${dataField}Timeout`]: [resend, timeOut] };
}

/** The logic that {@link resendTimer} refers to. */
export function resendLogic(request: Request): MachineLogic {
  const { retry, dataField, timeoutMs } = request;
  if (retry === undefined) return {};
  const counter = resendField(request);
  const sinceField = `${counter}_since`;
  const attemptOf = ({ context }: LogicArgs): number => (context[counter] ?? 0) + 1;
  const canResend = (args: LogicArgs, inMs: number): boolean => {
    const since: number | undefined = args.context[sinceField];
    return retry.canRetry(attemptOf(args), since === undefined ? 0 : engineNow() + inMs - since);
  };
  const count = (args: LogicArgs) => ({
    [counter]: attemptOf(args),
    ...(retry.maxElapsedMs && { [sinceField]: args.context[sinceField] ?? engineNow() }),
  });
  const waitMs = (args: LogicArgs): number => {
    const rng = (): number => seededDraw(dataField, args.context);
    const backoffMs = canResend(args, timeoutMs) ? retry.delayMs(attemptOf(args), { rng }) : 0;
    return timeoutMs + Math.round(backoffMs);
  };
  return {
    actions: { [`${dataField}Resend`]: assign(markPureLogic(count)) },
    guards: { [`${dataField}CanResend`]: (args) => canResend(args, 0) },
    delays: { [`${dataField}Timeout`]: waitMs },
  };
}
