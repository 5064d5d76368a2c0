import { paths } from "@/lib/paths.ts";
import { Card } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";
import type { SubjectPath } from "../choreography.ts";

/** Asks which is meant, if unrelated instances have the same number. */
export function PathChoices(props: { readonly choices: NonNullable<SubjectPath["choices"]> }) {
  return (
    <Card label="Choices" className="flex-none px-3.5 py-2">
      <h2 className="font-strong">
        Unrelated instances have this number. Choose one to see its path.
      </h2>
      <ul className="max-h-40 overflow-y-auto">
        {props.choices.map(({ machineId, subject, diagnosis }) => (
          <li key={machineId} className="flex gap-3 py-0.5 wrap-anywhere">
            <Link
              href={paths.choreography({ subject, machine: machineId })}
              className="link mono max-w-1/2 flex-none"
            >
              {machineId} {subject}
            </Link>{" "}
            <span className="text-ink-2">{diagnosis.summary}</span>
          </li>
        ))}
      </ul>
    </Card>
  );
}
