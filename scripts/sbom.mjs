// `npm run sbom [FILE]`: everything that `npm ci` installs, as CycloneDX, written to FILE (sbom.cdx.json). Needs neither network nor install.
import { readLockedPackages, writeBill } from "./package/bill-of-materials.mjs";

const [file = "sbom.cdx.json"] = process.argv.slice(2);
const locked = readLockedPackages();
console.log(`${file}: ${writeBill(file, locked, Object.keys(locked))} components`);
