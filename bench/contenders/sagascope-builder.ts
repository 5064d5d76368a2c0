/** The saga of `sagascope.ts`, declared with `sagaBuilder`. It has no retries, and its end event carries every result. */
import { sagaBuilder } from "@sagascope/core";
import { benchProject } from "./bench-project.ts";
import { clientWorkflows } from "./client-workflows.ts";
import type { OpenContender } from "./contender.ts";

export const openContender: OpenContender = async ({ databaseUrl, shape }) =>
  clientWorkflows(
    benchProject(async () => {}, [], { declare: sagaBuilder }, shape),
    databaseUrl,
    shape,
  );
