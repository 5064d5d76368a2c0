import { env } from "node:process";
import { SLICE, sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { companiesContract } from "./companies.contract.ts";
import { ORDERS_PER_COMPANY } from "./generate.ts";
import { ID_STYLES } from "./ids.ts";

const ORDERS = 2_000;
const companies = Math.ceil(ORDERS / (ORDERS_PER_COMPANY * ID_STYLES.length));
const first = sized(1, Number(env.SAGASCOPE_TEST_SEED ?? Date.now()));

companiesContract(
  Array.from({ length: companies }, (_, at) => first + at).filter(
    (seed) => seed % SLICE.count === SLICE.index,
  ),
);
