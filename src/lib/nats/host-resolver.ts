/**
 * Resolves host names with the system's resolver, and remembers the answers. `dns.lookup` runs in libuv's
 * thread pool, which the application can keep busy for seconds, so a reconnect uses the remembered addresses
 * when a new answer is late.
 */
import { ADDRCONFIG } from "node:dns";
import dns from "node:dns/promises";
import { isIP } from "node:net";
import { codeOf } from "../errors.ts";
import { within } from "../platform/deadline.ts";

const FRESH_ANSWER_WAIT_MS = 50;

export class HostResolver {
  readonly #known = new Map<string, readonly string[]>();
  /** There is at most one lookup for a name in the thread pool's queue. */
  readonly #pending = new Map<string, Promise<readonly string[]>>();

  /** Resolves with at least one IP address, or rejects with the resolver's error. */
  async resolve(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host];
    const known = this.#known.get(host);
    const fresh = this.#pending.get(host) ?? this.#startLookup(host);
    if (known === undefined) return fresh;
    const answer = await within(fresh, FRESH_ANSWER_WAIT_MS);
    return answer === "late" ? known : answer;
  }

  #startLookup(host: string): Promise<readonly string[]> {
    // These are the hints that `net.connect` uses.
    const lookup = dns
      .lookup(host, { all: true, hints: process.platform === "win32" ? 0 : ADDRCONFIG })
      .then((answers) => {
        const addresses = [...new Set(answers.map(({ address }) => address))];
        this.#known.set(host, addresses);
        return addresses;
      })
      .catch((error: unknown) => {
        // The old addresses of a removed name may belong to another service by now. Other errors mean that the resolver
        // failed.
        if (codeOf(error) === "ENOTFOUND") this.#known.delete(host);
        return this.#known.get(host) ?? Promise.reject(error);
      })
      .finally(() => this.#pending.delete(host));
    this.#pending.set(host, lookup);
    return lookup;
  }
}
