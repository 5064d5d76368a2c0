// Mistakes in a definition that still let the rest of it be checked, so that `project check` can list them all in one run.

let collected: Error[] | undefined;

/** Throw the error, unless {@link collectMistakes} is running. The caller must be able to continue after it. */
export function refuseMistake(error: Error): void {
  if (collected === undefined) throw error;
  collected.push(error);
}

/**
 * Load a definition, and add each mistake in it to `mistakes`. If there is one, the result must never be run. A process must
 * load only one definition at a time, because a module's code does not run in the asynchronous context of its importer.
 */
export async function collectMistakes<Loaded>(
  mistakes: Error[],
  load: () => Promise<Loaded>,
): Promise<Loaded> {
  collected = mistakes;
  try {
    return await load();
  } finally {
    collected = undefined;
  }
}
