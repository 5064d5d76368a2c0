import type { OpenSource } from "../../operations/operation-dependencies.ts";
import { openDeadLetterQueue } from "../../projects/dead-letter-source.ts";
import type { Project } from "../../projects/define-project.ts";

/** The queues of a project's dead-letter sources, each opened on first use. */
export interface ProjectSources {
  find(name: string): OpenSource | undefined;
  /** Disconnect all opened queues. A later `find` reopens the queue it needs. */
  close(): Promise<void>;
}

export function createProjectSources(project: Project): ProjectSources {
  const opened = new Map<string, OpenSource>();
  return {
    find(name) {
      const source = project.deadLetterSources?.find((one) => one.name === name);
      if (source !== undefined && !opened.has(name))
        opened.set(name, { source, queue: openDeadLetterQueue(project.name, source) });
      return opened.get(name);
    },
    async close() {
      const closing = [...opened.values()].map(({ queue }) => queue.close());
      opened.clear();
      await Promise.allSettled(closing);
    },
  };
}
