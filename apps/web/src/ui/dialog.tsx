"use client";

import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type ReactNode,
  type SyntheticEvent,
  useEffect,
  useRef,
} from "react";
import { cx } from "../lib/cx.ts";
import { IconButton } from "./button.tsx";
import { useDiscardQuestion } from "./use-discard-question.tsx";

/** Selects a dialog's editable fields. The first match takes the initial focus, unless an element has `data-first`. */
const FIELDS = "input:not([type=hidden]):enabled, select:enabled, textarea:enabled";

interface ModalProps {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly label: string;
  readonly children: ReactNode;
  /** Position and width; by default centred and 520 px wide. */
  readonly className?: string;
  /** Closes without asking, because its text is only a search. */
  readonly discardsText?: boolean;
}

/**
 * A modal built on the native `<dialog>`, which traps the focus. Focus starts on the first field, because the browser
 * would choose Close, and returns to the opener afterwards, even if the dialog is unmounted. Escape and a click outside
 * call `onClose`, but ask first if that would discard typed text. Form state persists until the caller unmounts it.
 */
export function Modal(props: ModalProps) {
  const { open, onClose, label, children, className } = props;
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const dialog = ref.current;
    if (!dialog) return;
    const opener = document.activeElement;
    if (open && !dialog.open) {
      dialog.showModal();
      firstField(dialog)?.focus();
    }
    if (!open && dialog.open) dialog.close();
    // Browsers restore the focus when a dialog closes, but not when it is removed from the DOM.
    return () => {
      if (open && document.activeElement === document.body) focusAgain(opener);
    };
  }, [open]);
  const discard = useDiscardQuestion(open, onClose);
  const dismiss = (event: SyntheticEvent<HTMLDialogElement>): void => {
    event.preventDefault();
    if (props.discardsText) onClose();
    else discard.dismiss(event.currentTarget);
  };
  // Browsers let a page prevent only the first of several `cancel` events, so the key is handled before it causes one.
  const dismissByKey = (event: KeyboardEvent<HTMLDialogElement>): void => {
    if (event.key === "Escape" && !event.defaultPrevented && !event.nativeEvent.isComposing)
      dismiss(event);
  };
  // A file field sends a `cancel` event too.
  const dismissByBrowser = (event: SyntheticEvent<HTMLDialogElement>): void => {
    if (event.target === ref.current && event.cancelable) dismiss(event);
  };
  const pressedOutside = useRef(false);
  const press = (event: PointerEvent<HTMLDialogElement>) => {
    pressedOutside.current = event.target === ref.current;
  };
  // Pressing inside and releasing outside, as when selecting text, also fires a click on the dialog. That must not
  // close it, and neither must the second click of a double click on the button that opened it.
  const closeOutside = (event: MouseEvent<HTMLDialogElement>) => {
    if (event.target === ref.current && pressedOutside.current && event.detail < 2) dismiss(event);
  };
  return (
    <dialog
      ref={ref}
      aria-label={label}
      onClose={onClose}
      onCancel={dismissByBrowser}
      onKeyDown={dismissByKey}
      onFocus={discard.onFocus}
      onPointerDown={press}
      onClick={closeOutside}
      className={cx(
        "fixed max-h-[calc(100dvh-48px)] max-w-[calc(100vw-32px)] flex-col overflow-hidden rounded-4 bg-surface p-0 text-ink shadow-3 backdrop:bg-scrim open:flex",
        className ?? "m-auto w-[520px]",
      )}
    >
      {open && children}
      {discard.question}
    </dialog>
  );
}

function focusAgain(element: Element | null): void {
  if (element instanceof HTMLElement && element.isConnected) element.focus();
}

function firstField(dialog: HTMLDialogElement): HTMLElement | undefined {
  const asked = dialog.querySelector<HTMLElement>("[data-first]");
  return asked ?? dialog.querySelector<HTMLElement>(FIELDS) ?? undefined;
}

/** A {@link Modal} with a heading and a Close button. The heading is `title`, or `label` if there is no title. */
export function Dialog({
  title,
  sub,
  children,
  ...modal
}: ModalProps & { readonly title?: string; readonly sub?: ReactNode }) {
  return (
    <Modal {...modal}>
      <header className="flex min-h-13 flex-none items-center gap-2 border-b border-line py-1 pr-3 pl-5">
        <h2 className="text-14 font-semibold tracking-[-.01em]">{title ?? modal.label}</h2>
        {sub && <span className="flex-1 truncate text-12 text-ink-3">{sub}</span>}
        <IconButton className="ml-auto" glyph="x" label="Close" onClick={modal.onClose} />
      </header>
      {children}
    </Modal>
  );
}

/** A dialog's row of buttons, preceded by an optional hint, such as why a button is disabled. */
export function DialogFooter(props: { readonly hint?: ReactNode; readonly children: ReactNode }) {
  return (
    <footer className="flex flex-none flex-wrap items-center justify-end gap-2 border-t border-line px-5 py-3">
      {props.hint && (
        <span className="min-w-0 flex-1 text-12 text-ink-3 max-narrow:basis-full">
          {props.hint}
        </span>
      )}
      {props.children}
    </footer>
  );
}
