/** The oldest Node that is supported, as in `engines` of package.json. */
export const OLDEST_NODE = [20, 19];

/** A one-line error if a Node version is too old; otherwise `undefined`. */
export function findNodeProblem(version) {
  const [major, minor] = version.split(".").map(Number);
  const [oldestMajor, oldestMinor] = OLDEST_NODE;
  if (major > oldestMajor || (major === oldestMajor && minor >= oldestMinor)) return undefined;
  return `Node ${OLDEST_NODE.join(".")} or newer is needed, this is ${version}`;
}

/** Exit with a one-line error if the Node version is too old. */
export function requireNode(version) {
  const problem = findNodeProblem(version);
  if (problem === undefined) return;
  console.error(`sagascope: ${problem}`);
  process.exit(1);
}
