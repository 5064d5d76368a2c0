import { companyReports } from "./testing/company-reports.ts";

// One company of charts. `get-report.slow.int.test.ts` covers sagas, and the soak covers every style.
companyReports([{ seed: 4, ids: "named", machines: "json" }]);
