import { shownCausesOf } from "@sagascope/core/internal/words";
import { AttemptsList } from "@/components/diagnosis/attempts-list.tsx";
import { backgroundOf, pathText } from "@/components/diagnosis/cause-words.ts";
import { InEffectList } from "@/components/diagnosis/in-effect-list.tsx";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import type { LetterFamily } from "../use-letter-family.ts";

/** Where a saga's dead letter is in its family, and what the family has left in effect. */
export function FamilyCard({
  letterId,
  family: { root, diagnosis },
}: {
  readonly letterId: string;
  readonly family: LetterFamily;
}) {
  if (root === undefined || diagnosis === undefined) return null;
  const cause = diagnosis.causes.find((one) => one.letterId === letterId);
  // An empty list means "nothing" only for a step's problem. The diagnosis does not read the ledger for a dead letter
  // that holds nothing up, and no ledger lists an event, such as a payment, that its saga never took.
  const isComplete = shownCausesOf(diagnosis).some(
    (one) => one.letterId === letterId && one.problem.kind !== "dead-letter",
  );
  if (!isComplete && diagnosis.inEffect.length === 0) return null;
  const note = cause && backgroundOf(cause);
  return (
    <Card label="What is still in effect" className="flex-none">
      <CardHeader title="What is still in effect">
        <ButtonLink
          kind="ghost"
          size="sm"
          after="arrow"
          href={paths.instance(root.machineId, root.subject)}
        >
          Open {root.machineId}
        </ButtonLink>
      </CardHeader>
      <div className="px-3.5 py-2.5">
        {(note || (cause && cause.path.length > 1)) && (
          <p className="mb-2 text-12 text-ink-2 wrap-anywhere">
            {cause && cause.path.length > 1 && `This dead letter is in ${pathText(cause.path)}. `}
            {note}
          </p>
        )}
        <InEffectList {...diagnosis} />
        <AttemptsList subject={root.subject} className="mt-2 border-t border-line pt-1.5" />
      </div>
    </Card>
  );
}
