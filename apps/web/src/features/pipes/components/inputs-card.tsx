import { cx } from "@/lib/cx.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import { StateGlyph } from "@/ui/chip.tsx";
import { stateStyle, TONE_TEXT } from "@/ui/state-table.ts";
import { ScrollingTable, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { formatInputDepth, type Input, inputPipeStatus, worstFirst } from "../inputs.ts";

/** Shows whether each dead-letter source and intake is being read. */
export function InputsCard({ inputs }: { readonly inputs: readonly Input[] }) {
  const hasProjects = new Set(inputs.map(({ project }) => project)).size > 1;
  return (
    <Card label="Sources and intakes" className="flex flex-col overflow-hidden">
      <CardHeader title="Sources and intakes" sub="as the workers last reported them" />
      <ScrollingTable caption="Sources and intakes">
        <TableHead>
          <Th>Name</Th>
          {hasProjects && <Th>Project</Th>}
          <Th className="max-drawer:hidden">Queue</Th>
          <Th>Status</Th>
          <Th end>Depth</Th>
          <Th>Last success</Th>
          <Th>Last error</Th>
        </TableHead>
        <tbody>
          {worstFirst(inputs).map((input) => (
            <InputRow
              key={`${input.project} ${input.kind} ${input.name}`}
              input={input}
              hasProjects={hasProjects}
            />
          ))}
        </tbody>
      </ScrollingTable>
    </Card>
  );
}

function InputRow(props: { readonly input: Input; readonly hasProjects: boolean }) {
  const { input } = props;
  const { lastError, lastSuccessAt } = input;
  const { state, text } = inputPipeStatus(input);
  const queue = input.queue === null ? "" : `${input.broker} ${input.queue}`;
  return (
    <Tr>
      <Td className="max-w-64 truncate max-drawer:max-w-40" title={input.name}>
        <span className="text-ink-3">{input.kind} </span>
        <span className="mono font-strong">{input.name}</span>
      </Td>
      {props.hasProjects && <Td className="mono text-ink-2">{input.project}</Td>}
      <Td className="mono max-w-64 truncate text-ink-2 max-drawer:hidden" title={queue}>
        {queue}
      </Td>
      <Td className={TONE_TEXT[stateStyle(state).tone]}>
        <StateGlyph
          state={state}
          size="sm"
          decorative
          className="mr-1.5 inline-block align-[-2px]"
        />
        {text}
      </Td>
      <Td end className={input.depth === null ? "text-ink-3" : undefined}>
        {formatInputDepth(input)}
      </Td>
      <Td className="text-ink-2">
        {lastSuccessAt === null ? "none" : <Time at={lastSuccessAt} show="age" />}
      </Td>
      <Td className={cx("w-full min-w-44", input.workers.failing === 0 && "text-ink-3")}>
        {lastError === null ? (
          "none"
        ) : (
          <span
            className="my-1 line-clamp-3 whitespace-normal wrap-anywhere"
            title={lastError.message}
          >
            <Time at={lastError.at} show="age" className="text-ink-3" /> {lastError.message}
          </span>
        )}
      </Td>
    </Tr>
  );
}
