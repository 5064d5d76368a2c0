import { cleanup, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { ReasonAdvice } from "./reason-advice.tsx";

afterEach(cleanup);

it("ReasonAdvice gives the key of a paused call that may have taken effect, and offers to skip it", () => {
  const letter = {
    reason: "paused",
    resolvedAt: null,
    consumer: "order",
    subject: "o-1",
    instance: undefined,
    errors: [],
    call: { src: "ship", ref: "ship", kind: "invoke", status: "dead" },
    inDoubt: { kind: "call", key: "order/o-1/ship/2" },
  } as const;
  renderWithMockServer(<ReasonAdvice letter={letter} mayOperate />, {});
  expect(document.body.textContent).toContain("may have taken effect");
  expect(document.body.textContent).toContain("idempotency key 'order/o-1/ship/2'");
  expect(screen.getByRole("link", { name: "Skip the call…" }).getAttribute("href")).toContain(
    "act=skip",
  );
});

it("ReasonAdvice does not ask whether a step took effect once its service has confirmed undoing it", () => {
  const letter = {
    reason: "unknown_outcome",
    resolvedAt: null,
    errors: [{ name: "LateCompensation" }],
  };
  renderWithMockServer(<ReasonAdvice letter={letter as never} mayOperate />, {});
  expect(document.body.textContent).toContain("confirmed late that it undid the step");
  expect(document.body.textContent).not.toContain("may have taken effect");
});

it.each([true, undefined])(
  "ReasonAdvice names NonRetryableError only for an unmarked refusal: %s",
  (isUnmarkedRefusal) => {
    const letter = { reason: "paused", resolvedAt: null, errors: [{ isUnmarkedRefusal }] };
    renderWithMockServer(<ReasonAdvice letter={letter as never} mayOperate />, {});
    expect(document.body.textContent?.includes("NonRetryableError")).toBe(
      isUnmarkedRefusal === true,
    );
  },
);

it.each(["instance_done", "unused_event", "early_event"])(
  "ReasonAdvice asks to rule out a repeat before it suggests a refund: %s",
  (reason) => {
    const letter = { reason, resolvedAt: null, errors: [], instance: { status: "done" } };
    renderWithMockServer(<ReasonAdvice letter={letter as never} mayOperate />, {});
    expect(document.body.textContent).toMatch(/First check whether the event repeats.*refunding/);
  },
);
