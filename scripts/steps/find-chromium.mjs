import path from "node:path";

/**
 * Browser executables in order of preference. The headless shell comes first, because it opens a page at a fraction of
 * the cost of the full browser.
 */
const NAMES = [
  "chromium-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
];
const LINUX_FOLDERS = ["/usr/bin", "/usr/local/bin", "/snap/bin"];
const MAC_APPS = [
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
const WINDOWS_PROGRAM = String.raw`Google\Chrome\Application\chrome.exe`;

/**
 * Find the installed Chromium or Chrome; `undefined` if there is none. CHROMIUM_PATH overrides the standard locations.
 */
export function findChromium({ env, platform, exists }) {
  if (env.CHROMIUM_PATH) return exists(env.CHROMIUM_PATH) ? env.CHROMIUM_PATH : undefined;
  return standardLocations(env, platform).find((file) => exists(file));
}

function standardLocations(env, platform) {
  if (platform === "darwin") return MAC_APPS;
  if (platform === "win32") {
    const roots = [env.PROGRAMFILES, env["PROGRAMFILES(X86)"], env.LOCALAPPDATA];
    return roots.filter(Boolean).map((root) => path.win32.join(root, WINDOWS_PROGRAM));
  }
  return NAMES.flatMap((name) => LINUX_FOLDERS.map((folder) => path.posix.join(folder, name)));
}

/** The commands that install a browser. Returns `undefined` unless root on Debian has left the choice to us. */
export function findInstallCommands({ uid, osRelease, env = {} }) {
  const isDebian = /^ID="?debian"?$/m.test(osRelease);
  if (uid !== 0 || !isDebian || env.SAGASCOPE_TEST_NO_INSTALL || env.CHROMIUM_PATH)
    return undefined;
  return [
    ["apt-get", "update", "-q"],
    ["apt-get", "install", "-qy", "--no-install-recommends", "chromium-headless-shell"],
  ];
}
