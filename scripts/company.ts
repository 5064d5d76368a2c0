// `npx tsx scripts/company.ts SEED [IDS] [MACHINES]`: leaves a generated company, with its faults in place, in the empty and
// migrated database of DATABASE_URL. See tests/engine/companies/README.md.

import { describeCompany, describeOrder } from "../tests/engine/companies/describe.ts";
import { generateCompany } from "../tests/engine/companies/generate.ts";
import { ID_STYLES } from "../tests/engine/companies/ids.ts";
import { runCompany } from "../tests/engine/companies/run-company.ts";
import { MACHINE_STYLES } from "../tests/engine/companies/styles.ts";

const STYLES = [...MACHINE_STYLES, "mixed"] as const;
const [seed = "", idStyle = "named", machineStyle = "mixed"] = process.argv.slice(2);
const ids = ID_STYLES.find((style) => style === idStyle);
const machines = STYLES.find((style) => style === machineStyle);
const url = process.env.DATABASE_URL;
if (!url || !/^\d+$/.test(seed) || ids === undefined || machines === undefined) {
  console.error(
    `usage: DATABASE_URL=URL npx tsx scripts/company.ts SEED [${ID_STYLES.join("|")}] [${STYLES.join("|")}]`,
  );
  process.exit(2);
}

const company = generateCompany(Number(seed));
const running = await runCompany(url, company, { ids, machines });
await running.close();
const orders = company.orders.map((order) =>
  describeOrder(order, running.truthOf(order)).join("; "),
);
console.log([...describeCompany(company, running.variant), "", ...orders].join("\n"));
