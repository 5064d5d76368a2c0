import { cx } from "@/lib/cx.ts";

/** A step's number, which looks the same on the map and in the list. */
export function StepNumber(props: { readonly number: number; readonly hasFailed: boolean }) {
  return (
    <span
      className={cx(
        "fade-in inline-flex h-5 min-w-5 flex-none items-center justify-center rounded-full px-0.5 text-11 font-semibold tracking-tight text-surface",
        props.hasFailed ? "bg-red" : "bg-blue",
      )}
    >
      {props.number}
    </span>
  );
}
