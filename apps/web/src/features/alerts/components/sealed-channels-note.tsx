import { Note } from "@/ui/note.tsx";
import type { Rule } from "../alert-format.ts";

export function SealedChannelsNote({ channels }: { readonly channels: Rule["channels"] }) {
  const problems = new Set(
    channels.flatMap(({ name, problem }) => (problem === undefined ? [] : `${name}: ${problem}.`)),
  );
  if (problems.size === 0) return null;
  return (
    <Note kind="bad" title="The console cannot send alerts to these channels.">
      {[...problems].join(" ")} Workers with the same keys cannot either. Restore the key to
      SAGASCOPE_SEAL_KEYS, or enter the secrets again.
    </Note>
  );
}
