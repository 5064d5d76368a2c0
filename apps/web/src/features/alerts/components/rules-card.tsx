import { useQuery } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { formatRuleCondition, isSignal, type Rule, signalLabel } from "../alert-format.ts";

export function RulesCard(props: {
  readonly rules: readonly Rule[];
  /** Undefined if the user is not allowed to edit rules. */
  readonly onEdit: ((rule: Rule) => void) | undefined;
}) {
  const { rules, onEdit } = props;
  return (
    <Card label="Rules" className="flex flex-col">
      <CardHeader title="Rules" sub={rules.length > 0 ? `${rules.length}` : undefined} />
      {rules.length === 0 ? (
        <EmptyState title="No alert rules." because="filtered" className="min-h-28">
          {onEdit
            ? "Create a rule, and a channel for its notifications."
            : "An admin can create them."}
        </EmptyState>
      ) : (
        <ScrollingTable caption="Rules">
          <TableHead>
            <Th>Rule</Th>
            <Th>Signal</Th>
            <Th>Condition</Th>
            <Th>Notifies</Th>
            <Th className="max-drawer:hidden">Quiet hours</Th>
            {onEdit && <Th />}
          </TableHead>
          <tbody>
            {rules.map((rule) => (
              <RuleRow key={rule.id} rule={rule} onEdit={onEdit} />
            ))}
          </tbody>
        </ScrollingTable>
      )}
    </Card>
  );
}

function RuleRow(props: {
  readonly rule: Rule;
  readonly onEdit: ((rule: Rule) => void) | undefined;
}) {
  const { rule, onEdit } = props;
  const { quiet, signal, machineId } = rule;
  const { data: limits } = useQuery(
    useTRPC().alerts.limits.queryOptions(undefined, { enabled: machineId !== undefined }),
  );
  const isLimitUnknown =
    machineId !== undefined && isSignal(signal) && limits?.[signal].includes(machineId) === false;
  return (
    <Tr>
      <Td fills className="py-1.5 font-strong whitespace-normal! wrap-anywhere">
        {rule.name} {!rule.enabled && <Chip>off</Chip>}
      </Td>
      <Td>{signalLabel(rule.signal)}</Td>
      <Td className="text-ink-2">
        {formatRuleCondition(rule)}{" "}
        {isLimitUnknown && (
          <Chip tone="amber" glyph="alert">
            unknown name
          </Chip>
        )}
      </Td>
      <Td>
        {rule.channels.length === 0 ? (
          <span className="text-ink-3">none</span>
        ) : (
          rule.channels.map(({ name }) => name).join(", ")
        )}
      </Td>
      <Td className="text-ink-2 max-drawer:hidden">
        {quiet ? `${quiet.from} to ${quiet.to}, ${quiet.zone}` : "–"}
      </Td>
      {onEdit && (
        <Td end>
          <Button size="sm" onClick={() => onEdit(rule)} aria-label={`Change rule ${rule.name}`}>
            Change
          </Button>
        </Td>
      )}
    </Tr>
  );
}
