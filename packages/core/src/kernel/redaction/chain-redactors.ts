import type { Redactor } from "./redactor.ts";

/** Chain redactors: each receives the previous one's output, so anything that one of them masks is masked. */
export function chainRedactors(first: Redactor, ...others: readonly Redactor[]): Redactor {
  if (others.length === 0) return first;
  return {
    redact: (value) =>
      others.reduce((left, redactor) => {
        const { value: copy, paths } = redactor.redact(left.value);
        return { value: copy, paths: outermost([...left.paths, ...paths]) };
      }, first.redact(value)),
    redactText: (text) => others.reduce((left, it) => it.redactText(left), first.redactText(text)),
    redactErrorText: (message, context) =>
      others.reduce(
        (left, it) => it.redactErrorText(left, context),
        first.redactErrorText(message, context),
      ),
  };
}

/** Deduplicate paths and drop those nested under another path, whose whole subtree is masked already. */
function outermost(paths: readonly string[]): string[] {
  const all = new Set(paths);
  const isInside = (path: string) => {
    for (let end = path.lastIndexOf("/"); end >= 0; end = path.lastIndexOf("/", end - 1)) {
      if (all.has(path.slice(0, end))) return true;
      if (end === 0) return false;
    }
    return false;
  };
  return [...all].filter((path) => !isInside(path));
}
