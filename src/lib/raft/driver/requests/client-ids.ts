/**
 * Assigns client ids and maps them to sessions.
 *
 * Invariant: one session is never mistaken for another, even though a client can outlive the log that registered it.
 * That happens when a cluster is formed again under the same name, or when its folders are restored from a backup.
 *
 * From feature level 2 on, the leader draws each id at random and writes it into the registration entry. A restored log
 * repeats its indexes and terms, but not those 52 random bits.
 *
 * At feature level 1 a registration entry cannot hold an id, so the log identifies a session by the index of that
 * entry. The client receives the index plus a 48-bit offset that is derived from the cluster id. The offset
 * distinguishes two clusters, but a restore repeats such ids. They stay valid after the level is raised, and they are
 * all below the random ids.
 */
import { createHash } from "node:crypto";
import type { Respond } from "../../ports/client-listener.ts";

/** The feature level from which ids are random. */
export const RANDOM_IDS_LEVEL = 2;

const OFFSET_BYTES = 6;
const RANDOM_HEX_DIGITS = 13;
/** Random ids are the safe integers from this one on. */
const FIRST_RANDOM_ID = 2 ** 52;

export class ClientIds {
  readonly #offset: number;
  readonly #randomHex: () => string;

  /** `randomHex` returns at least 13 random hexadecimal digits. */
  constructor(clusterId: string, randomHex: () => string) {
    this.#offset = createHash("sha256").update(clusterId).digest().readUIntBE(0, OFFSET_BYTES);
    this.#randomHex = randomHex;
  }

  /** Draws the id of a new client. The log and the client both use it as it is. */
  draw(): number {
    return FIRST_RANDOM_ID + Number.parseInt(this.#randomHex().slice(0, RANDOM_HEX_DIGITS), 16);
  }

  /**
   * Returns the id under which the log knows this client's session, or null if it cannot be a client of this cluster.
   */
  sessionIdOf(clientId: number): number | null {
    if (clientId >= FIRST_RANDOM_ID) return clientId;
    return clientId > this.#offset ? clientId - this.#offset : null;
  }

  /** Wraps the response to a registration at feature level 1, so that the entry's index becomes the client's id. */
  withOffset(respond: Respond): Respond {
    return (response) =>
      respond(response.type === "ok" ? { ...response, index: this.#offset + response.index } : response);
  }
}
