import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { type ReactNode, useState } from "react";
import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { Dialog } from "./dialog.tsx";

// Stub `showModal`, which jsdom does not implement.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function show() {
    this.open = true;
    this.querySelector("button")?.focus(); // browsers focus the first focusable element
  };
});
afterEach(cleanup);

const open = (children: ReactNode) =>
  render(
    <Dialog open onClose={() => {}} label="Act">
      {children}
    </Dialog>,
  );

describe("Dialog", () => {
  it("focuses its first enabled field, not Close", () => {
    open(
      <>
        <input aria-label="Machine" disabled />
        <select aria-label="Event" />
        <textarea aria-label="Reason" />
      </>,
    );
    expect(document.activeElement).toBe(screen.getByLabelText("Event"));
  });

  it("focuses the field marked data-first", () => {
    open(
      <>
        <input aria-label="Limits" />
        <textarea aria-label="Reason" data-first />
      </>,
    );
    expect(document.activeElement).toBe(screen.getByLabelText("Reason"));
  });

  it("leaves the focus to the browser if there is no field", () => {
    open(<p>Nothing to fill in.</p>);
    expect(document.activeElement).toBe(screen.getByLabelText("Close"));
  });

  it("closes on a click outside, but not when a text selection is dragged outside", () => {
    const onClose = vi.fn();
    render(
      <Dialog open onClose={onClose} label="Act">
        <textarea aria-label="Reason" />
      </Dialog>,
    );
    const dialog = screen.getByRole("dialog");
    fireEvent.pointerDown(screen.getByLabelText("Reason"));
    fireEvent.click(dialog); // if the pointer goes down and up on different elements, the click targets their common ancestor
    expect(onClose).not.toHaveBeenCalled();
    fireEvent.pointerDown(dialog);
    fireEvent.click(dialog);
    expect(onClose).toHaveBeenCalledTimes(1);
  });

  it("returns the focus to the button that opened it, even if the dialog is unmounted", () => {
    render(<Opener />);
    const opener = screen.getByRole("button", { name: "Act…" });
    opener.focus();
    fireEvent.click(opener);
    expect(document.activeElement).toBe(screen.getByLabelText("Reason"));
    fireEvent.click(screen.getByRole("button", { name: "Close" }));
    expect(document.activeElement).toBe(opener);
  });
});

describe.each([
  ["Escape", (dialog: Element) => fireEvent.keyDown(dialog, { key: "Escape" })],
  [
    "a click outside",
    (dialog: Element) => fireEvent.pointerDown(dialog) && fireEvent.click(dialog),
  ],
  [
    "the browser's request to close",
    (dialog: Element) => fireEvent(dialog, new Event("cancel", { cancelable: true })),
  ],
])("Dialog, on %s,", (_name, gesture) => {
  const dismiss = () => gesture(screen.getByRole("dialog"));
  const type = (value: string) =>
    fireEvent.change(screen.getByLabelText("Data"), { target: { value } });
  const draw = (isSent?: true) => {
    const onClose = vi.fn();
    render(
      <Dialog open onClose={onClose} label="Edit">
        <textarea aria-label="Data" defaultValue="CHF" data-sent={isSent} />
      </Dialog>,
    );
    type("EUR");
    return onClose;
  };

  it("discards typed text only by the Discard button", () => {
    const onClose = draw();
    dismiss();
    expect(document.activeElement).toBe(screen.getByText("Keep editing"));
    dismiss();
    expect(screen.queryByRole("alert")).toBeNull();
    expect(document.activeElement).toBe(screen.getByDisplayValue("EUR"));
    dismiss();
    expect(onClose).not.toHaveBeenCalled();
    fireEvent.click(screen.getByText("Discard"));
    expect(onClose).toHaveBeenCalledTimes(1);
  });

  it("closes at once if the text is as it was", () => {
    const onClose = draw();
    type("CHF");
    dismiss();
    expect(onClose).toHaveBeenCalledTimes(1);
  });

  it("closes at once if the text has been sent", () => {
    const onClose = draw(true);
    dismiss();
    expect(onClose).toHaveBeenCalledTimes(1);
  });
});

function Opener() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Act…
      </button>
      {isOpen && (
        <Dialog open onClose={() => setOpen(false)} label="Act">
          <textarea aria-label="Reason" />
        </Dialog>
      )}
    </>
  );
}
