import { type ComponentProps, type ReactNode, useLayoutEffect, useRef } from "react";
import { cx } from "@/lib/cx.ts";
import { Button } from "@/ui/button.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";

/** Actions that cannot move money, and whose button is therefore not red. */
const HARMLESS: readonly string[] = ["lookup", "ask-now", "assign", "archive", "restore"];

interface FormFrameProps {
  /** Whether the dry run is beside the fields instead of below them. */
  readonly isWide?: boolean | undefined;
  /** Whether what the fields hold has been carried out, so that closing the dialog loses nothing. */
  readonly isSent: boolean;
  /** The fields that say what to do. */
  readonly children?: ReactNode;
  readonly dryRun: ReactNode;
  readonly footer: ReactNode;
}

/** The layout of the single and the bulk form. It is not a `<form>`, so that the Enter key never confirms. */
export function FormFrame({ isWide, isSent, children, dryRun, footer }: FormFrameProps) {
  const wide = cx(
    "grid grid-cols-1 gap-x-5 overflow-y-auto px-5 py-4",
    Boolean(dryRun) && "narrow:grid-cols-[5fr_6fr]",
  );
  return (
    <>
      <div className={cx("min-h-0 flex-auto gap-y-2", isWide ? wide : "flex flex-col")}>
        <div className="flex min-w-0 flex-col gap-2.5 empty:hidden">{children}</div>
        {dryRun}
      </div>
      <footer
        data-sent={isSent || undefined}
        className={cx(
          "grid flex-none grid-cols-1 gap-2.5 empty:hidden",
          isWide && "border-t border-line px-5 py-3",
        )}
      >
        {footer}
      </footer>
    </>
  );
}

/** @param props.onAgain - undefined while no dry run can be started */
export function DryRunSection({
  heading,
  onAgain,
  children,
  ...rest
}: ComponentProps<"section"> & {
  readonly heading: ReactNode;
  readonly onAgain: (() => void) | undefined;
}) {
  const header = useRef<HTMLDivElement>(null);
  const isDisabled = !onAgain;
  // A dry run can start by itself while the button has the focus, which a disabled button loses.
  useLayoutEffect(() => {
    if (isDisabled && header.current?.contains(document.activeElement))
      header.current.parentElement?.focus();
  }, [isDisabled]);
  return (
    <section
      aria-label="Dry run"
      tabIndex={-1}
      className="flex min-w-0 flex-col overflow-clip rounded-2 border border-line bg-surface -outline-offset-2 [.flex>&]:min-h-0"
      {...rest}
    >
      <div
        ref={header}
        className="flex items-center justify-between gap-2 border-b border-line pr-1 pl-3.5 text-12"
      >
        <h3 className="font-strong text-ink-2">{heading}</h3>
        <Button size="sm" kind="ghost" glyph="flask" onClick={onAgain} disabled={isDisabled}>
          Run again
        </Button>
      </div>
      {children}
    </section>
  );
}

/** The reason field and the confirm button. */
export function Confirmation(props: {
  readonly action: string | undefined;
  readonly verb: string;
  readonly reason: ComponentProps<typeof ReasonField> & { readonly "data-first"?: true };
  /** Why it cannot be confirmed; undefined if it can. */
  readonly obstacle: string | undefined;
  readonly onConfirm: () => void;
  readonly onClose?: (() => void) | undefined;
  readonly children?: ReactNode;
}) {
  const { action = "", obstacle, onClose } = props;
  return (
    <>
      <ReasonField {...props.reason} />
      {props.children}
      <div className="flex flex-wrap items-center justify-end gap-x-2.5 gap-y-1.5">
        <span aria-live="polite" className="min-w-24 flex-1 text-12 leading-4 text-ink-3">
          {obstacle}
        </span>
        {onClose && <Button onClick={onClose}>Close</Button>}
        <Button
          wraps
          kind={HARMLESS.includes(action) ? "solid" : "danger"}
          disabled={obstacle !== undefined}
          onClick={props.onConfirm}
        >
          {props.verb}
        </Button>
      </div>
    </>
  );
}
