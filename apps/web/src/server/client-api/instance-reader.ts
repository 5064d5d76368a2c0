import type { Client, InstanceState, StepOutcome } from "@sagascope/core";
import { answerJson, maskLedger, type TokenGrant } from "@sagascope/core/internal";
import { fromPgPrepared } from "@sagascope/core/postgres";
import { AccessRefusedError } from "../access/errors.ts";
import { ownersMayUnseal } from "../access/unmasked-access.ts";
import { database } from "../database/database.ts";
import { readRedaction, shown } from "../reads/redacted.ts";
import { maskFailure, maskStep, type SagaFailure } from "./mask-outcomes.ts";
import { processClients } from "./process-client.ts";

/** How a token reads the instances of a machine. */
export interface InstanceReader {
  readonly client: Client;
  /** Prepare the response fields that hold an instance's data. */
  data(fields: Readonly<Record<string, unknown>>): Promise<object>;
  ledger(state: InstanceState): Promise<InstanceState["ledger"]>;
  errorText(message: string): Promise<string>;
  failure(failure: SagaFailure): Promise<object>;
  /** Prepare the response fields that hold a step's outcome. */
  step(name: string, outcome: StepOutcome): Promise<object>;
}

/**
 * Create the instance reader for a token. Data is masked as in the console, unless the token has the scope `unmasked`.
 *
 * @throws {AccessRefusedError} if the creator of an `unmasked` token has lost the `unseal` permission. Masking the data
 *   instead would make the caller mistake masked values for real ones.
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
      failure: async (failure) => failure,
      step: async (_name, step) => answerJson({ step }),
    };
  }
  const readRedactor = async () => (await readRedaction(prisma)).of(machine);
  return {
    client: display,
    async data(fields) {
      const redactor = await readRedactor();
      const present = Object.entries(fields).filter(([, value]) => value !== undefined);
      return Object.fromEntries(
        present.map(([name, value]) => [name, shown(value, redactor).value]),
      );
    },
    async ledger({ ledger, context }) {
      if (ledger === undefined) return undefined;
      return maskLedger(ledger, await readRedactor(), context);
    },
    errorText: async (message) => (await readRedactor()).redactErrorText(message, undefined),
    failure: async (failure) => maskFailure(failure, machine, await readRedaction(prisma)),
    step: async (name, outcome) => ({
      step: maskStep(name, outcome, machine, await readRedaction(prisma)),
    }),
  };
}
