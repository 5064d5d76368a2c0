import { Fragment } from "react";
import { Link } from "@/ui/link.tsx";

/** The orders that a row is about, each once, to follow its text. */
export function OrderLinks(props: {
  readonly orders: readonly { readonly subject: string; readonly href: string }[];
}) {
  const hrefs = new Map(props.orders.map(({ subject, href }) => [subject, href]));
  return [...hrefs].map(([subject, href], at) => (
    <Fragment key={subject}>
      {at === 0 ? ": " : ", "}
      <Link href={href} className="link mono">
        {subject}
      </Link>
    </Fragment>
  ));
}
