// For the console's tests, which may import only this folder.
export { checkEngine } from "../../services/doctor/check-engine.ts";
export { COMMANDS } from "../commands.ts";
