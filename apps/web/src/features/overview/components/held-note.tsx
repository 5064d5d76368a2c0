import { paths } from "@/lib/paths.ts";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";
import { heldInstancesPhrase } from "../held-phrase.ts";
import type { Overview } from "../overview.ts";

/** One alert for all held instances; "Needs attention" lists them by version. */
export function HeldNote({ held }: Pick<Overview, "held">) {
  const [largest] = held;
  if (largest === undefined) return null;
  const { what, verb } = heldInstancesPhrase(held);
  return (
    <Note
      kind="bad"
      className="flex-none"
      title={`${what} ${verb} held.`}
      action={
        <Link href={paths.instance(largest.machineId, largest.example)} className="underline">
          View cause and fix
        </Link>
      }
    >
      A held instance makes no progress because the deployed code cannot run its chart version.
    </Note>
  );
}
