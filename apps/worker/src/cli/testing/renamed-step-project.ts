import { defineProject, defineSaga, NonRetryableError, type Project } from "@sagascope/core";

/** A saga whose first step has this name, and whose compensation always fails. */
export function projectWith(step: string, version: string): Project {
  const refuse = (): Promise<never> => Promise.reject(new NonRetryableError("the bank is closed"));
  const order = defineSaga("order", { version })
    .step(step, { invoke: async () => 1, compensate: refuse })
    .step("ship", { invoke: refuse })
    .machine();
  return defineProject({ name: "renamed", machines: [order] });
}

export default projectWith("capture", "2");
