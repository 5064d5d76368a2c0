import { afterEach, describe, expect, it } from "vitest";
import { IS_SOAK, sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { FORMS, HABITS, SLOW_CHARGE_MS } from "./authors.ts";
import { type Company, DAY_MS, openCompany } from "./company.ts";
import { authorsOf, HEALTHY_DAY, type Purchase, purchasesOf, TROUBLES } from "./purchases.ts";

const FIRST_SEED = Number(process.env.SAGASCOPE_TEST_SEED ?? 1);
const SEEDS = Array.from({ length: sized(1, 10) }, (_, at) => FIRST_SEED + at);
/** Long enough for a step and then its compensation to exhaust their default retries. */
const AN_HOUR = [SLOW_CHARGE_MS, SLOW_CHARGE_MS, 700_000, 700_000, 700_000, 700_000];

let company: Company;
afterEach(() => company.close());

const secondOf = (first: Purchase): Purchase => ({ ...first, id: `${first.id} again` });

describe.each(SEEDS)("a careless author, with seed %i", (seed) => {
  it.each(FORMS)(
    "keeps the books right over a weekend's outage with %s, or is told why they are not",
    async (form) => {
      // The forms share the code that reads a client's response, so a normal run tries each client in only one form.
      const authors = authorsOf(seed).filter(
        (author) =>
          author.form === form &&
          (IS_SOAK || form === "defineSaga" || !HABITS[author.habit]?.isSoundOnSuccess),
      );
      company = await openCompany(authors, DAY_MS);
      const accepted = authors.filter((author) => !company.refusals.has(author));
      const firsts = purchasesOf(`weekend ${seed}`, accepted, TROUBLES, sized(0.2, 1));
      const again = (when: string) =>
        firsts.filter(({ trouble }) => trouble.startsAgain === when).map(secondOf);
      const [atOnce, later] = [again("at once"), again("later")];
      const purchases = [...firsts, ...atOnce, ...later];

      await Promise.all(firsts.map(company.start));
      await Promise.all(atOnce.map(company.start));
      await company.pass(0);
      await Promise.all(firsts.filter(({ trouble }) => trouble.cancels).map(company.cancel));
      await company.pass(0, ...AN_HOUR);
      await Promise.all(later.map(company.start));
      await company.pass(0, 3 * DAY_MS);
      const overTheWeekend = await company.violationsOf(purchases);

      company.repairBank();
      await company.pressEveryButton();
      await company.pass(0, ...AN_HOUR);
      const onMonday = await company.violationsOf(purchases);

      expect({ overTheWeekend, onMonday }).toEqual({ overTheWeekend: [], onMonday: [] });
      expect([...company.refusals].map(([{ habit }, reason]) => `${habit}: ${reason}`)).toEqual(
        Array(form === "XState" ? 0 : 1).fill(
          expect.stringMatching(/^misspells compensate: .*'compensat'.*'compensate'/),
        ),
      );
    },
  );

  it("gets no dead letter from ordinary declines, also when order numbers are used again", async () => {
    const authors = authorsOf(seed).filter(
      ({ form, habit }) => form !== "XState" && HABITS[habit]?.isSound,
    );
    company = await openCompany(authors, 30 * DAY_MS);
    for (const day of ["Monday", "Wednesday"]) {
      const purchases = purchasesOf(`${day} ${seed}`, authors, HEALTHY_DAY, 1);
      await Promise.all(purchases.map(company.start));
      await company.pass(0, ...AN_HOUR);
      expect(await company.violationsOf(purchases), day).toEqual([]);
      expect(await company.openLetters(), day).toEqual([]);
      await company.pass(2 * DAY_MS);
      await company.deleteFinishedOrders();
    }
  });

  it("is told of a charge whose lost response a machine's onError takes for a decline, and of no real decline", async () => {
    const authors = authorsOf(seed)
      .filter(({ form, habit }) => form === "XState" && HABITS[habit]?.isSound)
      .map((author) => ({ ...author, hasOnError: true as const }));
    company = await openCompany(authors, DAY_MS);
    const troubles = { declined: { charge: "declines" }, lost: { charge: "hangs up" } } as const;
    const purchases = purchasesOf(`onError ${seed}`, authors, troubles, 1);
    await Promise.all(purchases.map(company.start));
    await company.pass(0, ...AN_HOUR);
    await company.pressEveryButton();
    await company.pass(0);
    expect(await company.violationsOf(purchases)).toEqual([]);
    const lost = purchases.filter(({ troubleName }) => troubleName === "lost");
    expect(await company.openLetters()).toHaveLength(lost.length);
  });

  it("ships every order that the bank approves, whatever client's response a step returns", async () => {
    const authors = authorsOf(seed).filter(({ habit }) => HABITS[habit]?.isSoundOnSuccess);
    company = await openCompany(authors, DAY_MS);
    const purchases = purchasesOf(`approved ${seed}`, authors, { "nothing goes wrong": {} }, 0);
    await Promise.all(purchases.map(company.start));
    await company.pass(0, SLOW_CHARGE_MS);
    expect(await company.violationsOf(purchases)).toEqual([]);
    expect(await company.openLetters()).toEqual([]);
  });
});
