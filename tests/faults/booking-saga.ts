// The saga of the bookings that are undone. It has the default settings.
import { defineSaga, type MachineDefinition } from "@sagascope/core";
import type { Request } from "../engine/undo/bank/books.ts";

export function defineBooking(send: (request: Request) => Promise<string>): MachineDefinition {
  const builder = defineSaga<{ cents: number }>("stay");
  for (const [rank, place] of ["hotel", "charge"].entries())
    builder.step(place, {
      invoke: ({ subject: order, context, idempotencyKey: key }) =>
        send({ kind: "charge", order, place, rank, key, cents: context.input.cents }),
      compensate: ({ subject: order, context, idempotencyKey: key, stepIdempotencyKey, result }) =>
        send({
          ...{ kind: "refund", order, place, rank, key, cents: context.input.cents },
          of: { key: stepIdempotencyKey, id: result, findsByKey: false },
        }),
    });
  return builder.machine();
}
