import { useState } from "react";
import { paths } from "@/lib/paths.ts";
import { IconButton } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";

const DISMISSED_KEY = "sagascope-example-dismissed";

/** The example's traffic always begins with these orders. */
const LINKS = [
  { label: "Find order 42", href: paths.subject("order-42") },
  { label: "Follow order 47 to the carrier", href: paths.subject("order-47") },
  { label: "Repair an unknown charge", href: paths.instance("purchase", "order-45") },
  { label: "Read a service’s AsyncAPI page", href: paths.asyncapiOf("payment") },
];

/** Things to try in the example shop. The browser remembers that they were dismissed. */
export function ExampleTour() {
  const [isDismissed, setIsDismissed] = useState(wasDismissed);
  if (isDismissed) return null;
  const dismiss = (): void => {
    setIsDismissed(true);
    try {
      localStorage.setItem(DISMISSED_KEY, "1");
    } catch {
      // Without storage, the links return with the next visit.
    }
  };
  return (
    <Card label="Example shop" className="flex items-start gap-2 py-1.5 pr-1.5 pl-3.5">
      <div className="flex flex-1 flex-wrap gap-x-5 leading-6.5">
        <h2 className="font-strong">This is an example shop.</h2>
        {LINKS.map(({ label, href }) => (
          <Link key={href} href={href} className="link">
            {label}
          </Link>
        ))}
      </div>
      <IconButton glyph="x" label="Dismiss" onClick={dismiss} />
    </Card>
  );
}

function wasDismissed(): boolean {
  try {
    return localStorage.getItem(DISMISSED_KEY) !== null;
  } catch {
    return false;
  }
}
