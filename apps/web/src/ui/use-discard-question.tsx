import { type FocusEvent, type ReactNode, useRef, useState } from "react";
import { Button } from "./button.tsx";

const TYPED_FIELDS = "textarea, input:not([type=checkbox], [type=radio])";

export interface DiscardQuestion {
  readonly onFocus: (event: FocusEvent) => void;
  /** Handles Escape or a click outside the dialog. While the question is shown, it counts as "Keep editing". */
  readonly dismiss: (dialog: HTMLElement) => void;
  /** Renders nothing until there is a reason to ask. */
  readonly question: ReactNode;
}

/**
 * Asks before a dialog that holds typed text is dismissed. Text counts as typed if it differs from what its field held
 * when it first had the focus. A form that keeps its fields after it was sent marks any of its elements `data-sent`.
 */
export function useDiscardQuestion(isOpen: boolean, onDiscard: () => void): DiscardQuestion {
  const firstValues = useRef(new WeakMap<Element, string>());
  const [asked, setAsked] = useState<{ readonly from: Element | null }>();
  if (asked && !isOpen) setAsked(undefined);
  const keep = (): void => {
    if (asked?.from instanceof HTMLElement) asked.from.focus();
    setAsked(undefined);
  };
  const holdsTypedText = (dialog: HTMLElement): boolean =>
    dialog.querySelector("[data-sent]") === null &&
    [...dialog.querySelectorAll<HTMLInputElement>(TYPED_FIELDS)].some(
      (field) => field.value !== (firstValues.current.get(field) ?? field.value),
    );
  return {
    onFocus({ target }) {
      if (!target.matches(TYPED_FIELDS)) return;
      setAsked(undefined);
      if (!firstValues.current.has(target))
        firstValues.current.set(target, (target as HTMLInputElement).value);
    },
    dismiss(dialog) {
      if (asked) keep();
      else if (holdsTypedText(dialog)) setAsked({ from: document.activeElement });
      else onDiscard();
    },
    question: asked && (
      <div
        role="alert"
        className="absolute inset-x-0 top-0 z-10 flex min-h-13 flex-wrap items-center gap-2 border-b border-amber-line bg-amber-tint py-2 pr-3 pl-5"
      >
        <b className="mr-auto font-strong max-narrow:basis-full">Discard what you typed?</b>
        <Button onClick={onDiscard}>Discard</Button>
        <Button kind="solid" autoFocus onClick={keep}>
          Keep editing
        </Button>
      </div>
    ),
  };
}
