import { cleanup, screen } from "@testing-library/react";
import type { ComponentProps } from "react";
import { afterEach, expect, it } from "vitest";
import { renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { WhatWentWrong } from "./what-went-wrong.tsx";

afterEach(cleanup);

it("WhatWentWrong times only the last call's attempts, not the errors of earlier calls", () => {
  const error = (source: string, attempt: number, second: number) => ({
    name: "Error",
    message: `${source} failed`,
    source,
    attempt,
    at: new Date(Date.UTC(2026, 0, 1, 0, 0, second)),
  });
  const letter = {
    source: "state",
    reason: "dead_letter_state",
    states: ["compensationFailed"],
    occurrences: 1,
    openOfCause: 1,
    attempts: 2,
    errors: [error("ship", 1, 0), error("refund", 1, 30), error("refund", 2, 50)],
  } as unknown as ComponentProps<typeof WhatWentWrong>["letter"];
  renderWithMockServer(<WhatWentWrong letter={letter} />, {});
  expect(screen.getByText("2 attempts").parentElement?.textContent).toBe("2 attemptsin 20 s");
});

it("WhatWentWrong links the reason to its entry in the manual", () => {
  const letter = {
    reason: "no_instance",
    states: [],
    attempts: 0,
    openOfCause: 1,
    errors: [],
  } as unknown as ComponentProps<typeof WhatWentWrong>["letter"];
  renderWithMockServer(<WhatWentWrong letter={letter} />, {});
  expect(screen.getByRole("link", { name: "no_instance" }).getAttribute("href")).toBe(
    "/docs/reference/errors#no_instance",
  );
});

it("WhatWentWrong shows no failed attempt for a call that succeeded", () => {
  const letter = {
    source: "effect",
    reason: "max_attempts",
    states: [],
    attempts: 1,
    openOfCause: 1,
    errors: [{ name: "RangeError", message: "no date", isAfterSuccess: true }],
  } as unknown as ComponentProps<typeof WhatWentWrong>["letter"];
  renderWithMockServer(<WhatWentWrong letter={letter} />, {});
  expect(document.body.textContent).toContain(
    "the call succeeded, but the transition after it failed",
  );
  expect(screen.queryByRole("img", { name: "1 failed attempt" })).toBeNull();
});
