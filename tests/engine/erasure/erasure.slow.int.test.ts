import { erasureContract } from "./erasure.contract.ts";

erasureContract([{ seed: 4, ids: "serial", machines: "mixed" }]);
