import type { ReactNode } from "react";
import { paths } from "../lib/paths.ts";
import { Link } from "./link.tsx";

export function EnvelopeLink(props: {
  readonly id: string;
  readonly correlationId: string;
  readonly children: ReactNode;
}) {
  return (
    <Link
      href={paths.conversation(props.correlationId, { event: props.id })}
      className="mono underline decoration-line-control underline-offset-2 hover:decoration-ink"
    >
      {props.children}
    </Link>
  );
}
