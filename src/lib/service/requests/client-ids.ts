/**
 * Assigns client ids and maps them to sessions.
 *
 * Invariant: one session is never mistaken for another, even though a client can outlive the log that registered it.
 * That happens when a cluster is formed again under the same name, or when its folders are restored from a backup.
 *
 * The leader draws each id at random and writes it into the registration entry. A restored log repeats its indexes and
 * terms, but not those 52 random bits.
 *
 * A registration that was logged at feature level 1 holds no id, so the log identifies its session by the index of that
 * entry. Its client has received the index plus a 48-bit offset that is derived from the cluster id. Such ids stay
 * valid, and they are all below the random ids.
 */
import { createHash } from "node:crypto";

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
}
