import type { Client, InstanceState, StepOutcome } from "@sagascope/core";
import { answerJson, fromPgPrepared, maskLedger, type TokenGrant } from "@sagascope/core/internal";
import { AccessRefusedError } from "../access/errors.ts";
import { ownersMayUnseal } from "../access/unmasked-access.ts";
import { database } from "../database/database.ts";
import { readRedaction, shown } from "../reads/redacted.ts";
import { maskFailure, maskStep, type SagaFailure, withoutMasked } from "./mask-outcomes.ts";
import { processClients } from "./process-client.ts";

/** How a token reads the instances of a machine. */
export interface InstanceReader {
  readonly client: Client;
  /** Prepare the response fields that hold an instance's data. */
  data(fields: Readonly<Record<string, unknown>>): Promise<object>;
  ledger(state: InstanceState): Promise<InstanceState["ledger"]>;
  errorText(message: string): Promise<string>;
  /** Prepare the response fields that hold a saga's failure. */
  failure(failure: SagaFailure): Promise<object>;
  /** Prepare the response fields that hold a step's outcome. */
  step(name: string, outcome: StepOutcome): Promise<object>;
}

/**
 * Create the instance reader for a token. Masked data is left out, unless the token has the scope `unmasked`.
 *
 * @throws {AccessRefusedError} if the creator of an `unmasked` token has lost the `unseal` permission. Leaving the data
 *   out instead would hide the cause from the caller.
 */
export async function readerFor(token: TokenGrant, machine: string): Promise<InstanceReader> {
  const { pool, prisma } = database();
  const { display, unmasked } = processClients(pool);
  if (token.scopes.includes("unmasked")) {
    if (!(await ownersMayUnseal(fromPgPrepared(pool), token.id))) {
      throw new AccessRefusedError(
        "the creator of this unmasked token no longer has the unseal permission",
      );
    }
    return {
      client: unmasked,
      data: async (fields) => answerJson(fields),
      ledger: async ({ ledger }) => ledger,
      errorText: async (message) => message,
      failure: async (failure) => ({ failure }),
      step: async (_name, step) => answerJson({ step }),
    };
  }
  // A token that can only read sees what a viewer does.
  const isViewer = !token.scopes.includes("client") && !token.scopes.includes("operate");
  const readRules = async (): ReturnType<typeof readRedaction> => {
    const rules = await readRedaction(prisma);
    return isViewer ? { of: rules.of, shared: rules.shared, stored: rules } : rules;
  };
  const readRedactor = async () => (await readRedaction(prisma)).of(machine);
  return {
    client: display,
    async data(fields) {
      const redactor = (await readRules()).stored.of(machine);
      const present = Object.entries(fields).filter(([, value]) => value !== undefined);
      const masked = present.map(([name, value]) => [name, shown(value, redactor).value]);
      return withoutMasked(fields, Object.fromEntries(masked));
    },
    async ledger({ ledger, context }) {
      if (ledger === undefined) return undefined;
      return maskLedger(ledger, await readRedactor(), context);
    },
    errorText: async (message) => (await readRedactor()).redactErrorText(message, undefined),
    async failure(failure) {
      const masked = maskFailure(failure, machine, await readRules());
      return withoutMasked({ failure }, { failure: masked });
    },
    async step(name, step) {
      const masked = maskStep(name, step, machine, await readRules());
      return withoutMasked({ step }, { step: masked });
    },
  };
}
