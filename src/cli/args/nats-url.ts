/**
 * Parses NATS server addresses. An address is rejected only if no NATS client could use it. Reachability is checked
 * later.
 */
import { toHalfWidth } from "../../lib/platform/full-width.ts";

const SCHEMES: readonly string[] = ["nats:", "tls:"];

/** Accepts `nats://host:port`, `tls://host:port`, `host:port` and `host`. An IPv6 address is written in brackets. */
export function isNatsUrl(text: string): boolean {
  if (text === "" || /[\s\p{Cc}]/u.test(text)) return false;
  const withScheme = text.includes("://") ? text : `nats://${text}`;
  if (!URL.canParse(withScheme)) return false;
  const { protocol, hostname, pathname, search, hash } = new URL(withScheme);
  return SCHEMES.includes(protocol) && hostname !== "" && ["", "/"].includes(pathname) && search === "" && hash === "";
}

/**
 * A full-width comma may be part of a password, so it separates only before a scheme, or where no credentials follow.
 */
const SEPARATOR = /,|[，、](?=\s*(?:nats|tls)[:：][/／]{2}|[^@,]*(?:,|$))/i;

/** Converts full-width characters in the scheme, host and port, and leaves the credentials as they are. */
function plainUrl(url: string): string {
  const [, scheme = "", credentials = "", address = ""] = /^(\w+[:：][/／]{2})?(.*@)?(.*)$/s.exec(url) ?? [];
  return toHalfWidth(scheme) + credentials + toHalfWidth(address);
}

/** Parses comma-separated addresses. Returns null if any of them is invalid. */
export function parseNatsUrls(text: string): readonly string[] | null {
  const urls = text.split(SEPARATOR).map((url) => plainUrl(url.trim()));
  return urls.every(isNatsUrl) ? urls : null;
}
