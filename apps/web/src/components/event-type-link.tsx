import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";

/**
 * An event type that links to its page. An event that was sent directly to a machine, on the topic `@machine`, links to
 * that machine's document instead, because its type means something else for each machine.
 */
export function EventTypeLink({ type, topic }: { readonly type: string; readonly topic: string }) {
  if (type === "*") return type;
  return (
    <Link
      href={topic.startsWith("@") ? paths.asyncapiOf(topic.slice(1)) : paths.eventType(type)}
      title={`${type} on ${topic}`}
      className="underline decoration-line-strong underline-offset-2 hover:decoration-ink"
    >
      {type}
    </Link>
  );
}
