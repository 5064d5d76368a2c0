import { companiesContract } from "./companies.contract.ts";
import { SAMPLE_SEEDS } from "./sample.ts";

companiesContract(SAMPLE_SEEDS);
