import { TextField } from "./field.tsx";

const FIELDS = [
  { name: "canary", label: "Canary size" },
  { name: "rate", label: "Rate limit", hint: "per second", placeholder: "no limit" },
  { name: "pauseAt", label: "Pause above", hint: "% failed" },
] as const;

/** The form's initial job limits; `parseJobPacing` parses them. */
export const DEFAULT_PACE = { canary: "5", rate: "", pauseAt: "20" };

export function PaceFields(props: {
  readonly value: typeof DEFAULT_PACE;
  readonly onChange: (pace: typeof DEFAULT_PACE) => void;
}) {
  return FIELDS.map(({ name, ...field }) => (
    <TextField
      key={name}
      {...field}
      inputMode="decimal"
      autoComplete="off"
      value={props.value[name]}
      onChange={(event) => props.onChange({ ...props.value, [name]: event.target.value })}
    />
  ));
}
