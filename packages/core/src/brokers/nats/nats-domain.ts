/** A JetStream domain selects one of several JetStream systems that leaf nodes connect. */
import type { NatsConnection } from "@nats-io/transport-node";
import { InvalidConfigError } from "../../kernel/errors.ts";

/** Whether a text can name a domain, which is one token of a subject. */
export function isDomainName(name: unknown): name is string {
  return typeof name === "string" && /^[^\s.*>]+$/.test(name);
}

/**
 * The domain that the option or the URL's `?domain=` names; undefined for the connected server's own JetStream.
 *
 * @throws {InvalidConfigError} if the name is invalid, or the two disagree
 */
export function domainOf(options: {
  readonly url: string;
  readonly domain?: string | undefined;
}): string | undefined {
  const inUrl = new URL(options.url).searchParams.get("domain") ?? undefined;
  const domain = options.domain ?? inUrl;
  if (domain !== undefined && !isDomainName(domain))
    throw new InvalidConfigError("domain", "must be a name without spaces, '.', '*' or '>'");
  if (inUrl !== undefined && inUrl !== domain)
    throw new InvalidConfigError("domain", "differs from the domain in the URL");
  return domain;
}

/** The connected server's own domain. The server reports it, although the client's types omit it. */
export function serverDomainOf({ info }: NatsConnection): string | undefined {
  return info !== undefined && "domain" in info && isDomainName(info.domain)
    ? info.domain
    : undefined;
}

/** The prefix of the subjects of a domain's JetStream API. */
export function apiPrefixOf(domain: string | undefined): string {
  return domain === undefined ? "$JS.API" : `$JS.${domain}.API`;
}
