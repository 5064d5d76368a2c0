import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import type { Envelope } from "../../../packages/core/src/envelope/envelope.ts";
import { BEHAVIOURS } from "./behaviours.ts";
import { findOrder } from "./children.ts";
import { stepNameOf } from "./project.ts";
import type { Providers } from "./providers.ts";
import { type Order, type Step, stepsUpTo } from "./scenario.ts";

/** A service that offers the providers through a broker, for request steps. It outlives every worker. */
export interface RemoteService {
  receive(command: { readonly envelope: string }): Promise<void>;
  /** The replies that were sent since `takeReplies` was last called. */
  takeReplies(): readonly Envelope[];
}

/**
 * The service follows the documented protocol, except that it may reply late, twice or never. Given a clock, it drops
 * the commands that have expired when they arrive.
 *
 * @param orders - lists of orders, to which the children that it sees are added
 */
export function createRemoteService(
  orders: readonly Order[][],
  providers: Providers,
  nowMs?: () => number,
): RemoteService {
  const received = new Set<string>();
  const refused = new Set<string>();
  const replies: Envelope[] = [];
  let replyCount = 0;
  return {
    async receive({ envelope }) {
      const { id, type, subject, data, requestid, compensates, deadline, resent } =
        JSON.parse(envelope);
      if (received.has(id)) return;
      received.add(id);
      if (nowMs !== undefined && Date.parse(deadline) < nowMs()) return;
      const order = orders.flatMap((list) => findOrder(list, subject, data) ?? [])[0] as Order;
      const step = stepsUpTo(order.saga).find(
        ({ name, child }) => name === stepNameOf(type) && !child,
      ) as Step;
      const reply = (outcome: string) => {
        if (outcome === "failed") refused.add(requestid);
        const fields = {
          id: `reply-${++replyCount}`,
          type: `${type}_${outcome}`,
          source: step.provider,
          subject,
        };
        replies.push(
          createEnvelope({ ...fields, data: { id: requestid }, extensions: { requestid } }),
        );
      };
      if (resent && refused.has(requestid)) return reply("failed");
      refused.delete(requestid);
      const call = {
        idempotencyKey: requestid,
        stepIdempotencyKey: compensates,
        attempt: 1,
        context: { results: {} },
        signal: new AbortController().signal,
      };
      void providers
        .call({}, order, step, compensates !== undefined, call as never)
        .then((behaviour) => {
          const { takesEffect, answer } = BEHAVIOURS[behaviour];
          // A failure reply promises that no copy of the command has had an effect.
          if (!providers.hasAccepted(requestid)) reply("failed");
          else if (takesEffect && typeof answer !== "function") reply("ok");
          // A reply is always JSON, so here the fault `returnsUnstorable` sends a duplicate reply instead.
          if (answer === "cycle") reply("ok");
        });
    },
    takeReplies: () => replies.splice(0),
  };
}
