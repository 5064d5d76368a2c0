import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
import { afterEach, expect, it } from "vitest";
import { saveUnsentReason } from "../lib/unsent-reason.ts";
import { ReasonField } from "./reason-field.tsx";

afterEach(() => {
  cleanup();
  window.history.replaceState(null, "", "/");
});

function Form() {
  const [reason, setReason] = useState("");
  return <ReasonField value={reason} onChange={setReason} />;
}

function openForm(path: string) {
  cleanup();
  window.history.replaceState(null, "", path);
  render(<Form />);
  return screen.getByRole<HTMLTextAreaElement>("textbox");
}

it("restores a reason once, on the page where the session expired", () => {
  fireEvent.change(openForm("/subjects/order-1"), { target: { value: "ticket 7" } });
  saveUnsentReason();
  expect(openForm("/subjects/order-2").value).toBe("");
  expect(openForm("/subjects/order-1").value).toBe("ticket 7");
  expect(openForm("/subjects/order-1").value).toBe("");
});

it("does not restore the reason of a form that was closed", () => {
  fireEvent.change(openForm("/subjects/order-1"), { target: { value: "ticket 7" } });
  cleanup();
  saveUnsentReason();
  expect(openForm("/subjects/order-1").value).toBe("");
});
