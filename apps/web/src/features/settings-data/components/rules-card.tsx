import { useQuery } from "@tanstack/react-query";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { describeRedactionRule } from "../describe-redaction-rule.ts";

type Rules = RouterOutputs["settings"]["redactionRules"];

/** The active redaction rules for each project and machine, as registered by workers. */
export function RulesCard() {
  const trpc = useTRPC();
  const query = useQuery(trpc.settings.redactionRules.queryOptions());
  return (
    <QueryView
      query={query}
      what="the active rules"
      consequence="Redaction still applies."
      rows={3}
    >
      {(rules) => <RulesTable rules={rules} />}
    </QueryView>
  );
}

function RulesTable({ rules }: { readonly rules: Rules }) {
  return (
    <Card label="Active rules">
      <CardHeader title="Active rules" sub="as last reported by each project's workers" />
      {rules.length === 0 ? (
        <EmptyState
          title="No worker has reported its redaction rules yet. The built-in rules apply."
          because="filtered"
        />
      ) : (
        <ScrollArea className="max-h-[40dvh] overflow-auto">
          <Table caption="Active rules">
            <TableHead>
              <Th>Project</Th>
              <Th>Applies to</Th>
              <Th>Masked names</Th>
              <Th>Exempt names</Th>
              <Th>Values</Th>
              <Th end>Reported</Th>
            </TableHead>
            <tbody>
              {rules.map((rule) => (
                <RuleRow key={`${rule.project}/${rule.machineId ?? ""}`} rule={rule} />
              ))}
            </tbody>
          </Table>
        </ScrollArea>
      )}
    </Card>
  );
}

function RuleRow({ rule }: { readonly rule: Rules[number] }) {
  const { names, exempt, values } = describeRedactionRule(rule.settings);
  return (
    <Tr>
      <Td className="font-strong">{rule.project}</Td>
      <Td className={rule.machineId === undefined ? "text-ink-2" : "mono"}>
        {rule.machineId ?? "no machine"}
      </Td>
      <Td>{names}</Td>
      <Td>{exempt || <span className="text-ink-3">none</span>}</Td>
      <Td>{values}</Td>
      <Td end className="text-ink-3">
        <Time at={rule.registeredAt} />
      </Td>
    </Tr>
  );
}
