import { describeSqlOutcomes } from "../../packages/core/src/testing/fixtures/postgres/sql-client-outcomes.ts";
import { makePrisma } from "./make-prisma.ts";

describeSqlOutcomes({
  async Prisma(url) {
    const db = makePrisma(url);
    return {
      statement: (text) => db.$executeRawUnsafe(text),
      transaction: (text) =>
        db.$transaction((tx) => tx.$executeRawUnsafe(text), { maxWait: 30_000, timeout: 30_000 }),
      close: () => db.$disconnect(),
    };
  },
});
