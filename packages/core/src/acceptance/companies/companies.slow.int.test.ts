import { companiesContract } from "./companies.contract.ts";

companiesContract([1, 2, 3, 4, 5]);
