import type { UrlParams } from "../lib/use-url-params.ts";
import { Button } from "./button.tsx";

/** Buttons to the first and the next page of a list whose cursor is the URL parameter `after`. */
export function PageButtons(props: {
  readonly url: UrlParams;
  /** The labels of the two buttons. If the first label is false, the first-page button is omitted. */
  readonly labels: readonly [first: string | false, next: string];
  readonly isFirst?: boolean;
  /** The cursor of the next page, if there is one. */
  readonly next: string | number | undefined;
}) {
  const { url, labels, isFirst, next } = props;
  const go = (after: typeof next) => url.set({ after }, "push");
  return (
    <>
      {labels[0] && (
        <Button size="sm" disabled={isFirst} onClick={() => go(undefined)}>
          {labels[0]}
        </Button>
      )}
      <Button size="sm" after="right" disabled={next === undefined} onClick={() => go(next)}>
        {labels[1]}
      </Button>
    </>
  );
}
