/** Helpers for the peers that are accessed over NATS. */

import { connectNats } from "../../src/lib/nats/connection.ts";
import type { NatsLink } from "../../src/lib/raft/ports/nats-link.ts";
import { encodeCommand } from "../../src/lib/store/keys/format.ts";
import { createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { filledValue, keyName, prepared } from "./peer.ts";

export const openLinks = (servers: readonly string[], connections: number): Promise<NatsLink[]> =>
  Promise.all(Array.from({ length: connections }, () => connectNats({ servers: [...servers], name: "bench" })));

/** Encodes a graft-ts put without a session for each key, before anything is timed. */
export function preparedPuts(valueBytes: number): (key: number) => Uint8Array {
  const codec = createClientCodec();
  const value = filledValue(valueBytes);
  return prepared((key) => {
    const command = encodeCommand({ type: "put", key: keyName(key), value });
    return codec.encodeRequest({ type: "propose", clientId: 0, sequence: 0, command });
  });
}
