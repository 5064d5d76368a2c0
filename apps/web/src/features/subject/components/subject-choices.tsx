import type { SubjectChoice } from "@sagascope/core/internal";
import { OverallStatus } from "@/components/overall-status.tsx";
import { paths } from "@/lib/paths.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Link } from "@/ui/link.tsx";

/** The unrelated instances that have the same number. It offers no repair, because the user has not said which they mean. */
export function SubjectChoices(props: {
  readonly choices: readonly SubjectChoice[];
  readonly section: string | undefined;
}) {
  const { choices, section } = props;
  return (
    <Card label="Choices" className="overflow-hidden">
      <CardHeader title="Unrelated instances have this number" sub="choose one" />
      <ul>
        {choices.map(({ machineId, subject, overall, diagnosis }) => (
          <li key={machineId} className="border-line not-last:border-b">
            <Link
              href={paths.subject(subject, { machine: machineId, section })}
              className="grid gap-1 px-3.5 py-2.5 -outline-offset-2 wrap-anywhere hover:bg-surface-2"
            >
              <span className="flex flex-wrap items-center gap-2">
                <b className="link text-14 font-strong">
                  {machineId} {subject}
                </b>
                <OverallStatus overall={overall} />
              </span>
              <span className="line-clamp-2 text-12 text-ink-2">{diagnosis.summary}</span>
            </Link>
          </li>
        ))}
      </ul>
    </Card>
  );
}
