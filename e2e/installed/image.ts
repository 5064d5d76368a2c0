import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { test } from "@playwright/test";
import type { Folder } from "./folder.ts";

const CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt";
const CACHE = process.env.XDG_CACHE_HOME ?? path.join(os.homedir(), ".cache");
const DEBIAN = path.join(CACHE, "sagascope/debian-bookworm");

/** Rewrites a shell command so that it runs in an image, with the image's user, folder and environment. */
export type InImage = (command: string, env?: Readonly<Record<string, string>>) => string;

export function canBuildImage(): boolean {
  const isInstalled = (program: string): boolean => spawnSync(program, ["--version"]).status === 0;
  return process.getuid?.() === 0 && ["buildah", "debootstrap"].every(isInstalled);
}

/**
 * Build a project's Dockerfile with buildah, which needs neither a container runtime nor an image registry. Debian with
 * the Node installation of `nodeBin` stands in for the official base images.
 *
 * @param storage - receives the images and containers
 */
export async function buildImage(
  project: Folder,
  storage: Folder,
  nodeBin: string,
): Promise<InImage> {
  const buildah = `buildah --storage-driver vfs --root "${storage.dir}/images" --runroot "${storage.dir}/run"`;
  const run = `${buildah} run --isolation chroot`;
  if (!existsSync(`${DEBIAN}.installed`))
    await test.step("install Debian", () =>
      storage.run(`
        rm -rf --one-file-system "${DEBIAN}"
        mkdir -p "${DEBIAN}"
        debootstrap --variant=minbase --include=ca-certificates bookworm "${DEBIAN}"
        touch "${DEBIAN}.installed"`));
  // Like the official images, both have the user `node`, and the slim one has no certificates. The other one trusts
  // what this machine trusts, so that npm reaches the same registry. Without OPENSSL_CONF, conda-forge's Node looks
  // in the folder where it was installed, which the user `node` may not enter.
  await test.step("make the base images", () =>
    storage.run(`
      ${buildah} from --name base scratch
      ${buildah} copy base "${DEBIAN}" /
      ${buildah} copy base "${path.dirname(nodeBin)}" /usr/local
      ${buildah} config --env PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin base
      ${buildah} config --env OPENSSL_CONF=/dev/null base
      ${run} base sh -ec 'useradd --uid 1000 --create-home node; rm -r /etc/ssl/certs /var/cache/apt /var/lib/apt'
      ${buildah} commit base node:22-slim
      ${buildah} copy base ${CERTIFICATES} ${CERTIFICATES}
      ${buildah} config --env NODE_EXTRA_CA_CERTS=${CERTIFICATES} base
      ${buildah} commit --rm base node:22`));
  await test.step("build the Dockerfile", () =>
    project.run(`
      ${buildah} build --isolation chroot --pull-never --tag project .
      ${buildah} from --pull-never --name project project`));
  return (command, env = {}) => {
    const flags = Object.entries(env).map(([name, value]) => `--env '${name}=${value}'`);
    return `${run} ${flags.join(" ")} project ${command}`;
  };
}
