// Who writes which order, and what goes wrong with each purchase.

import { createDice } from "../companies/dice.ts";
import { type Author, CLIENTS, FORMS, HABITS } from "./authors.ts";
import type { Mode, Operation } from "./bank.ts";

/** What the bank does until Monday, and what the customer does on Friday. */
export interface Trouble extends Partial<Record<Operation, Mode>> {
  readonly cancels?: true;
  /** The shop starts another purchase under the same subject. */
  readonly startsAgain?: "at once" | "later";
}

export const HEALTHY_DAY: Readonly<Record<string, Trouble>> = {
  "nothing goes wrong": {},
  "the card is declined": { charge: "declines" },
  "the carrier refuses": { ship: "declines" },
};

export const TROUBLES: Readonly<Record<string, Trouble>> = {
  ...HEALTHY_DAY,
  "the bank is down": { charge: "fails" },
  "the charge times out": { charge: "times out" },
  "the bank hangs up": { charge: "hangs up" },
  "the refund fails": { ship: "declines", refund: "fails" },
  "the customer cancels": { cancels: true },
  "the charge times out, and the customer cancels": { charge: "times out", cancels: true },
  "two purchases get one subject at once": { startsAgain: "at once" },
  "a later purchase gets the subject": { startsAgain: "later" },
};

export interface Purchase {
  readonly id: string;
  readonly installation: number;
  readonly author: Author;
  readonly subject: string;
  readonly troubleName: string;
  readonly trouble: Trouble;
}

/** Every habit in every form that can have it. The seed chooses the HTTP clients. */
export function authorsOf(seed: number): readonly Author[] {
  const dice = createDice(`authors ${seed}`);
  return FORMS.flatMap((form) =>
    Object.entries(HABITS)
      .filter(
        ([, { charge, rounds, isSound }]) => form !== "XState" || (!rounds && (charge || isSound)),
      )
      .map(([habit]) => ({ form, habit, client: dice.pick(Object.keys(CLIENTS)) })),
  ).map((author, at) => ({ ...author, id: `order${at}` }));
}

/** Both installations number their orders alike. The first has each trouble once, and the seed chooses the second's. */
export function purchasesOf(
  label: string,
  authors: readonly Author[],
  troubles: Readonly<Record<string, Trouble>>,
  share: number,
): readonly Purchase[] {
  const dice = createDice(label);
  const names = Object.keys(troubles);
  return authors.flatMap((author) =>
    names.flatMap((name, at) =>
      [name, ...(dice.chance(share) ? [dice.pick(names)] : [])].map(
        (troubleName, installation) => ({
          id: `${label}/${installation}/${author.id}/${at}`,
          installation,
          author,
          subject: `${author.id}-${1001 + at}`,
          troubleName,
          trouble: troubles[troubleName] as Trouble,
        }),
      ),
    ),
  );
}
