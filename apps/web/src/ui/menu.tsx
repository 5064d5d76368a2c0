"use client";
import * as Dropdown from "@radix-ui/react-dropdown-menu";
import * as Popover from "@radix-ui/react-popover";
import { createContext, type ReactNode, useContext, useRef } from "react";
import { cx } from "@/lib/cx.ts";
import { useHydrated } from "@/lib/use-hydrated.ts";
import { Glyph } from "./glyph.tsx";
import type { GlyphName } from "./glyph-shapes.tsx";
import { Kbd } from "./kbd.tsx";
import { Link } from "./link.tsx";

interface MenuProps {
  /** The content of the button, which also names the menu. */
  readonly button: ReactNode;
  readonly buttonClassName?: string;
  readonly side?: "up" | "down";
  readonly align?: "left" | "right";
  /** For many or long entries: the menu is wider, and scrolls. */
  readonly isList?: boolean;
  readonly children: ReactNode;
}

const ITEM =
  "flex h-7.5 w-full cursor-pointer items-center gap-[9px] rounded-1 px-[9px] text-left -outline-offset-2! data-highlighted:bg-surface-3";

function panelOf({ side, align, isList }: MenuProps) {
  return {
    side: side === "up" ? "top" : "bottom",
    align: align === "right" ? "end" : "start",
    sideOffset: 6,
    collisionPadding: 8,
    className: cx(
      "z-40 rounded-3 bg-surface p-[5px] text-13 text-ink shadow-2 outline-none!",
      isList ? "max-h-80 max-w-[90vw] min-w-58 overflow-y-auto" : "w-58",
    ),
  } as const;
}

/** Defers an item's action until the menu has closed, so that a dialog it opens returns the focus to the menu's button. */
const AfterClose = createContext<(action: (() => void) | undefined) => void>(() => {});

/** A dropdown menu with arrow keys and typeahead. It is not modal: the scroll lock would need an inline style sheet, which the CSP forbids. */
export function Menu(props: MenuProps) {
  const trigger = useRef<HTMLButtonElement>(null);
  const pending = useRef<() => void>(undefined);
  const runPending = (event: Event) => {
    const action = pending.current;
    if (action === undefined) return;
    pending.current = undefined;
    event.preventDefault();
    trigger.current?.focus();
    action();
  };
  return (
    <Dropdown.Root modal={false}>
      <Dropdown.Trigger ref={trigger} disabled={!useHydrated()} className={props.buttonClassName}>
        {props.button}
      </Dropdown.Trigger>
      <Dropdown.Content {...panelOf(props)} loop onCloseAutoFocus={runPending}>
        <AfterClose
          value={(action) => {
            pending.current = action;
          }}
        >
          {props.children}
        </AfterClose>
      </Dropdown.Content>
    </Dropdown.Root>
  );
}

/** One entry of a menu: a link with `href`, a file with `download`, otherwise an action. */
export function MenuItem(props: {
  readonly children: ReactNode;
  readonly glyph?: GlyphName;
  readonly keys?: string;
  readonly href?: string;
  readonly download?: boolean;
  readonly onSelect?: () => void;
}) {
  const { href, download, onSelect } = props;
  const afterClose = useContext(AfterClose);
  const content = (
    <>
      {props.glyph && <Glyph name={props.glyph} size="sm" className="text-ink-2" />}
      <span className="flex-1 truncate">{props.children}</span>
      {props.keys && <Kbd keys={props.keys} />}
    </>
  );
  if (href === undefined) {
    return (
      <Dropdown.Item className={ITEM} onSelect={() => afterClose(onSelect)}>
        {content}
      </Dropdown.Item>
    );
  }
  return (
    <Dropdown.Item className={ITEM} asChild>
      {download ? (
        <a href={href} download>
          {content}
        </a>
      ) : (
        <Link href={href}>{content}</Link>
      )}
    </Dropdown.Item>
  );
}

/** An entry with a check mark. With `stays` the menu remains open, so that several can be toggled. */
export function MenuCheckItem(props: {
  readonly checked: boolean;
  readonly onSelect: () => void;
  readonly stays?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <Dropdown.CheckboxItem
      className={ITEM}
      checked={props.checked}
      onCheckedChange={() => props.onSelect()}
      onSelect={(event) => props.stays && event.preventDefault()}
    >
      <Glyph name="check" size="sm" className={props.checked ? undefined : "invisible"} />
      <span className="flex-1 truncate">{props.children}</span>
    </Dropdown.CheckboxItem>
  );
}

export function MenuSeparator() {
  return <div className="-mx-[5px] my-[5px] h-px bg-line" role="presentation" />;
}

/** A panel behind a button, for content that is not a list of commands, such as a form. Tab moves through it; Escape or a click outside closes it. */
export function MenuPanel(props: MenuProps & { readonly label: string }) {
  return (
    <Popover.Root>
      <Popover.Trigger disabled={!useHydrated()} className={props.buttonClassName}>
        {props.button}
      </Popover.Trigger>
      <Popover.Content
        {...panelOf(props)}
        aria-label={props.label}
        onFocusOutside={(event) => event.preventDefault()}
      >
        {props.children}
      </Popover.Content>
    </Popover.Root>
  );
}
