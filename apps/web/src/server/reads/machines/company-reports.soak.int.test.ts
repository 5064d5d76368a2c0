import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { MACHINE_STYLES } from "../../../../../../tests/engine/companies/styles.ts";
import { companyReports } from "./testing/company-reports.ts";

const seeds = sized(
  [4, 11],
  Array.from({ length: 40 }, (_, at) => at + 1),
);

companyReports(
  seeds.flatMap((seed) =>
    MACHINE_STYLES.map((machines) => ({ seed, ids: "named" as const, machines })),
  ),
);
