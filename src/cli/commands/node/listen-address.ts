/** Parses the address on which a command serves HTTP. */
import { isIPv6 } from "node:net";

export interface ListenAddress {
  /** Null stands for all interfaces. */
  readonly host: string | null;
  /** With 0, the system chooses a free port. */
  readonly port: number;
}

const PORT_MAX = 65_535;

/** Accepts `HOST:PORT`, `[IPV6]:PORT`, and `:PORT` for all interfaces. Returns null for anything else. */
export function parseListenAddress(text: string): ListenAddress | null {
  const [, ipv6, name, port] = /^(?:\[(.+)\]|([\w.-]{0,253})):(\d{1,5})$/.exec(text.trim()) ?? [];
  if (port === undefined || Number(port) > PORT_MAX || (ipv6 !== undefined && !isIPv6(ipv6))) return null;
  return { host: ipv6 ?? (name || null), port: Number(port) };
}

export const formatListenAddress = ({ host, port }: ListenAddress): string =>
  `${host !== null && isIPv6(host) ? `[${host}]` : (host ?? "")}:${port}`;
