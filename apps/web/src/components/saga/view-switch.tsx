import { Segmented } from "@/ui/segmented.tsx";

export type SagaViewName = "steps" | "statechart";

const VIEWS = [
  { value: "steps", label: "Steps" },
  { value: "statechart", label: "Statechart" },
] as const;

/** Switches between a saga's declared steps and the statechart that they compile to. */
export function ViewSwitch(props: {
  readonly value: SagaViewName;
  readonly onChange: (view: SagaViewName) => void;
}) {
  return <Segmented label="Saga view" options={VIEWS} {...props} />;
}
