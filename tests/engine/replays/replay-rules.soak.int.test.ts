import { replayRulesContract } from "./replay-rules.contract.ts";

replayRulesContract("rest");
