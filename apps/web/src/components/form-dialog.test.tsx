import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import type { ComponentProps } from "react";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { refusal } from "@/trpc/testing/render-with-mock-server.tsx";
import { FormDialog } from "./form-dialog.tsx";

// jsdom does not implement modal dialogs.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
  };
});
afterEach(cleanup);

function draw(props: Partial<ComponentProps<typeof FormDialog>>): HTMLButtonElement {
  render(
    <FormDialog
      label="Feed"
      verb="Move"
      mutations={[]}
      onClose={() => {}}
      onSubmit={() => {}}
      {...props}
    />,
  );
  return screen.getByText("Move");
}

it("submits a form that needs a reason only by its button, and only with a reason", () => {
  const onSubmit = vi.fn();
  const button = draw({ needsReason: true, onSubmit });
  expect(button.disabled).toBe(true);
  fireEvent.change(screen.getByLabelText(/Reason/), { target: { value: "reindex" } });
  fireEvent.submit(button.form as HTMLFormElement);
  expect(onSubmit).not.toHaveBeenCalled();
  fireEvent.click(button);
  expect(onSubmit.mock.calls).toMatchObject([[{ reason: "reindex" }]]);
});

it("shows only the latest error, and calls the result of an unanswered request unknown", () => {
  draw({
    mutations: [
      { isPending: false, submittedAt: 1, error: refusal("BAD_REQUEST", "no such feed") },
      { isPending: false, submittedAt: 2, error: new TypeError("Failed to fetch") },
    ],
  });
  expect(document.body.textContent).toContain("The result is unknown.");
  expect(document.body.textContent).not.toContain("no such feed");
});
