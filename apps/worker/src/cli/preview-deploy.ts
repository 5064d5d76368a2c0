import type { Project } from "@sagascope/core";
import {
  type LettersReport,
  type Preview,
  postgresPreviewSource,
  preparePreview,
  previewHistory,
  previewLetters,
  savePreview,
} from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import type { SqlPool } from "@sagascope/core/postgres";
import { currentActor } from "./actor.ts";
import type { Invocation } from "./command.ts";
import { CommandFailedError } from "./errors.ts";
import { findSealKeyRing } from "./find-seal-key-ring.ts";
import type { PreviewRequest } from "./preview-options.ts";
import { historyText, lettersText, type ShownHistory } from "./preview-text.ts";
import { readPublicUrl } from "./public-url.ts";

const PROGRESS_INTERVAL_MS = 2_000;

/** The preview's part of the `project check` result. */
export interface DeployPreview {
  readonly json: { readonly history?: ShownHistory; readonly deadLetters: LettersReport };
  readonly text: string;
}

/**
 * Dry-run a project's code against the recorded history and the open dead letters. Writes nothing unless `--save` is
 * given.
 */
export async function previewDeploy(
  invocation: Invocation,
  sql: SqlPool,
  project: Project,
  { periodMs, saves }: PreviewRequest,
): Promise<DeployPreview> {
  const keys = await findSealKeyRing(invocation);
  const origin = saves ? readPublicUrl(invocation) : undefined;
  const preview = await preparePreview(project, postgresPreviewSource(sql, project.name));
  if (preview.versions.length === 0)
    invocation.output.note(
      `sagascope: warning: this database has no machines of project '${project.name}'`,
    );
  const history =
    periodMs === undefined
      ? undefined
      : await runHistory(invocation, preview, periodMs, saves ? { sql, origin } : undefined);
  const progress = startProgress(invocation, "planning the replay of open dead letters");
  const deadLetters = await previewLetters(preview, keys, (letters) =>
    progress(plural(letters, "dead letter")),
  );
  const texts = [...(history ? [historyText(history)] : []), lettersText(deadLetters)];
  return { json: { ...(history && { history }), deadLetters }, text: texts.join("\n\n") };
}

async function runHistory(
  invocation: Invocation,
  preview: Preview,
  periodMs: number,
  saving: { readonly sql: SqlPool; readonly origin: string | undefined } | undefined,
): Promise<ShownHistory> {
  const progress = startProgress(invocation, "running the recorded transitions again");
  const { report, found } = await previewHistory(preview, {
    periodMs,
    keepsMembers: saving !== undefined,
    onProgress: ({ machineId, steps, affected }) =>
      progress(
        `${plural(steps, "transition")}, ${plural(affected, "affected instance")}; now at machine '${machineId}'`,
      ),
  });
  if (saving === undefined) return report;
  const owner = { project: preview.project.name, actor: currentActor() };
  const groups: ShownHistory["groups"][number][] = [];
  for (const one of found) {
    const id = await savePreview(saving.sql, owner, one);
    const query = new URLSearchParams({ machine: one.group.machineId, preview: id });
    const url = `${saving.origin ?? ""}/instances?${query}`;
    groups.push({ ...one.group, saved: { id, instances: one.members.length, url } });
  }
  return { ...report, groups };
}

/**
 * Prints a start message, and returns a progress callback to call after each page. The callback throws after Ctrl-C.
 */
function startProgress({ output, signal }: Invocation, what: string): (state: string) => void {
  output.note(`${what}…`);
  let printedAtMs = performance.now();
  return (state) => {
    if (signal.aborted) throw new CommandFailedError("the preview was interrupted");
    if (performance.now() - printedAtMs < PROGRESS_INTERVAL_MS) return;
    printedAtMs = performance.now();
    output.note(`  ${state}`);
  };
}
