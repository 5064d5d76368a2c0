import type { ReactNode } from "react";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { Button } from "@/ui/button.tsx";

/** The last error, the reason why confirming is disabled, and the cancel and confirm buttons. */
export function DialogFoot(props: {
  readonly obstacle: string | undefined;
  readonly error: unknown;

  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { obstacle, error, onClose, children } = props;
  return (
    <footer className="flex-none border-t border-line px-5 py-3">
      {error !== null && error !== undefined && (
        <MutationErrorNote className="mb-2.5" title="The request was rejected." error={error} />
      )}
      <div className="flex flex-wrap items-center justify-end gap-2.5">
        <span className="min-w-24 flex-1 text-12 leading-4 text-ink-3 max-narrow:basis-full">
          {obstacle ?? "Ready."}
        </span>
        <Button onClick={onClose}>Cancel</Button>
        {children}
      </div>
    </footer>
  );
}
