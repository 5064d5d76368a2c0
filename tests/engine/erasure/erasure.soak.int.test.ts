import { env } from "node:process";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { variantsOf } from "../companies/styles.ts";
import { erasureContract } from "./erasure.contract.ts";

const first = sized(1, Number(env.SAGASCOPE_TEST_SEED ?? Date.now()));
const seeds = Array.from({ length: sized(6, 20) }, (_, at) => first + at);

erasureContract(seeds.flatMap((seed) => variantsOf(seed).map((variant) => ({ seed, ...variant }))));
