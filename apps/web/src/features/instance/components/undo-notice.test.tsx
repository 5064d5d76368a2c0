import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import type { Step } from "../instance.ts";
import { makeMoment, makeStep } from "../testing/make-instance.ts";
import { UndoNotice } from "./undo-notice.tsx";

afterEach(cleanup);

it.each<[Partial<Step>, string]>([
  [{ causeKind: "command", actor: "ada@example.com" }, "ada@example.com"],
  [{ causeKind: "command" }, "an operator"],
  [{ causeKind: "event" }, "an application"],
])("says that the saga had completed, and who undid it and why, for %o", (cause, who) => {
  const steps = [
    makeStep(1, { phase: "completed" }),
    makeStep(2, { event: "sagascope.undo", ...cause }),
  ];
  const { container } = render(
    <UndoNotice moment={makeMoment({ undo: { reason: "ticket 7" } }, steps)} />,
  );
  expect(container.textContent).toMatch(
    new RegExp(`^Undo requested .+ by ${who}\\.\\s*The saga had completed .+\\. Reason: ticket 7$`),
  );
});
