import type { ReactNode } from "react";
import { cx } from "../../../lib/cx.ts";

/** An event type that loses its beginning if it does not fit, because long types share their namespace. */
export function TypeText(props: { readonly className?: string; readonly children: ReactNode }) {
  return (
    <span className={cx("min-w-0 truncate text-left [direction:rtl]", props.className)}>
      <bdi dir="ltr">{props.children}</bdi>
    </span>
  );
}
