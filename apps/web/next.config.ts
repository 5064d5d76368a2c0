import { readFileSync } from "node:fs";
import path from "node:path";
import type { NextConfig } from "next";
import { PHASE_DEVELOPMENT_SERVER } from "next/constants.js";

/** Workspace packages are compiled into the console; database drivers stay outside the bundle. */
const config = (phase: string): NextConfig => ({
  reactStrictMode: true,
  poweredByHeader: false,
  devIndicators: false,
  transpilePackages: ["@sagascope/core", "@sagascope/database"],
  serverExternalPackages: [
    ...["pg", "@prisma/client", "@prisma/adapter-pg", "@asyncapi/parser", "nodemailer"],
    // Broker clients are not bundled, because only workers use them and they may not be installed.
    ...["redis", "ioredis", "amqplib", "@nats-io/jetstream", "@nats-io/transport-node"],
    "@aws-sdk/client-sqs",
  ],
  // The npm package ships this output, so its users install neither Next.js nor its compiler.
  output: "standalone",
  images: { unoptimized: true },
  // Every fresh clone has to run a build, so skip the caches, source maps and server minification that a running
  // console does not need.
  experimental:
    phase === PHASE_DEVELOPMENT_SERVER
      ? {}
      : {
          turbopackFileSystemCacheForBuild: false,
          turbopackSourceMaps: false,
          turbopackInputSourceMaps: false,
          turbopackMinify: { server: false, client: true },
        },
  turbopack: { root: path.resolve(import.meta.dirname, "../..") },
  // Skip type checking in the build, which runs at the first `npm start`. `npm run check` checks the types.
  typescript: { ignoreBuildErrors: true },
  headers: async () => [
    { source: "/:path*", headers: HEADERS.filter(({ key }) => key !== FRAMES) },
    { source: "/((?!asyncapi-viewer/).*)", headers: HEADERS.filter(({ key }) => key === FRAMES) },
  ],
});

/**
 * Headers for every response; `proxy.ts` adds each page's content security policy. The file is read, not imported,
 * because Next would resolve an import against the working directory.
 */
const HEADERS = Object.entries<string>(
  JSON.parse(
    readFileSync(path.join(import.meta.dirname, "src/server/http/security-headers.json"), "utf8"),
  ),
).map(([key, value]) => ({ key, value }));

/**
 * The one header that is not sent with the AsyncAPI viewer. The viewer's own policy allows only the console to frame
 * it.
 */
const FRAMES = "x-frame-options";

export default config;
