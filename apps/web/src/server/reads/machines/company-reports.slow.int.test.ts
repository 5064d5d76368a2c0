import { companyReports } from "./testing/company-reports.ts";

companyReports([
  { seed: 11, ids: "named", machines: "saga" },
  { seed: 4, ids: "named", machines: "json" },
]);
