"use client";

import { useEffect, useRef, useState } from "react";

const FEEDBACK_MS = 1_500;

/** Copy text to the clipboard. `state` briefly reports the result. */
export function useCopy(): {
  readonly state: "idle" | "copied" | "failed";
  readonly copy: (text: string) => Promise<void>;
} {
  const [state, setState] = useState<"idle" | "copied" | "failed">("idle");
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const copy = async (text: string) => {
    setState((await copyText(text)) ? "copied" : "failed");
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setState("idle"), FEEDBACK_MS);
  };
  return { state, copy };
}

/** The Clipboard API is available only over https and on localhost. Elsewhere, fall back to copying a selection. */
async function copyText(text: string): Promise<boolean> {
  const clipboard: Clipboard | undefined = navigator.clipboard;
  if (clipboard === undefined) return copyBySelection(text);
  return clipboard.writeText(text).then(
    () => true,
    () => copyBySelection(text),
  );
}

function copyBySelection(text: string): boolean {
  const focused = document.activeElement;
  const field = document.createElement("textarea");
  field.value = text;
  field.style.cssText = "position: fixed; opacity: 0";
  // Put the field inside any open modal dialog, because text outside the dialog cannot be selected.
  const dialog = [...document.querySelectorAll("dialog[open]")].at(-1);
  (dialog ?? document.body).append(field);
  field.select();
  try {
    return document.execCommand("copy");
  } catch {
    return false;
  } finally {
    field.remove();
    if (focused instanceof HTMLElement) focused.focus();
  }
}

/** Status text for screen readers, and for when copying fails. */
export const COPY_WORDS = { idle: "", copied: "copied", failed: "not copied" } as const;
