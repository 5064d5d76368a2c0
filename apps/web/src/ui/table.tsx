import type { HTMLAttributes, ReactNode, TdHTMLAttributes, ThHTMLAttributes } from "react";
import { cx } from "../lib/cx.ts";

/** A table with 32 px rows. Its `caption` is only for screen readers. */
export function Table(props: {
  readonly caption: string;
  readonly children: ReactNode;
  readonly className?: string;
}) {
  return (
    <table className={cx("w-full border-collapse", props.className)}>
      <caption className="sr-only">{props.caption}</caption>
      {props.children}
    </table>
  );
}

/** A table that scrolls sideways if it is wider than its card. */
export function ScrollingTable(props: { readonly caption: string; readonly children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll a table that has no links
    <div tabIndex={0} className="overflow-x-auto -outline-offset-2">
      <Table {...props} />
    </div>
  );
}

/** The row of column headings; `sticky` keeps it in view while the rows scroll. */
export function TableHead(props: { readonly sticky?: boolean; readonly children: ReactNode }) {
  return (
    <thead>
      <tr className={props.sticky ? "sticky top-0 z-2 bg-surface" : undefined}>{props.children}</tr>
    </thead>
  );
}

const CELL = "px-2 drawer:px-2.5 first:pl-3.5 last:pr-3.5 whitespace-nowrap";

/** A column head; `end` aligns figures to the right. */
export function Th({
  end,
  className,
  children,
  ...rest
}: { readonly end?: boolean } & ThHTMLAttributes<HTMLTableCellElement>) {
  return (
    <th
      scope="col"
      className={cx(
        CELL,
        "h-7 border-b border-line text-11 font-medium text-ink-3",
        end ? "text-right" : "text-left",
        className,
      )}
      {...rest}
    >
      {children}
    </th>
  );
}

/** A row; `selected` marks it with a bar at its left edge. Make its first cell a link, so that it can be opened in a tab. */
export function Tr({
  selected,
  className,
  children,
  ...rest
}: { readonly selected?: boolean } & HTMLAttributes<HTMLTableRowElement>) {
  return (
    <tr
      aria-selected={selected}
      className={cx(
        "group/row relative not-last:[&>td]:border-b hover:bg-surface-2",
        selected && "bg-surface-2 shadow-[inset_2px_0_0_var(--ink)]",
        className,
      )}
      {...rest}
    >
      {children}
    </tr>
  );
}

/** Without the minimum, the other columns would squeeze this one to nothing in a narrow window. */
const FILLING = "w-full max-w-0 min-w-36";

/** A cell; `end` aligns figures to the right, and `fills` gives it the width that the other columns leave. */
export function Td({
  end,
  fills,
  className,
  children,
  ...rest
}: { readonly end?: boolean; readonly fills?: boolean } & TdHTMLAttributes<HTMLTableCellElement>) {
  return (
    <td
      className={cx(
        CELL,
        "h-8 border-line text-12",
        fills && FILLING,
        end && "text-right",
        className,
      )}
      {...rest}
    >
      {children}
    </td>
  );
}
