/** Gives the users of a server configuration new nkeys. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newNkeyUser } from "../conformance/accounts.ts";

export const EXAMPLE = new URL("../../examples/nats-server.conf", import.meta.url);

/**
 * Returns the configuration with a key for each of its users, and writes the seeds to `<user>.nk` in `folder`. It
 * takes the output of `natsConfig`, or a released example, which has a placeholder for each key. A user that has
 * a key in `keys` keeps it.
 */
export function withNewKeys(source: string | URL, folder: string, keys = new Map<string, string>()): string {
  const text = typeof source === "string" ? source : readFileSync(source, "utf8");
  const definitions = [...text.matchAll(/nkey: \$((?:GRAFT_NKEY_)?(\w+))/g)].map(([, variable, name = ""]) => {
    const user = name.toLowerCase().replaceAll("_", "-");
    if (!keys.has(user)) {
      const { publicKey, seed } = newNkeyUser();
      writeFileSync(join(folder, `${user}.nk`), seed, { mode: 0o600 });
      keys.set(user, publicKey);
    }
    return `${variable} = ${keys.get(user)}\n`;
  });
  return definitions.join("") + text.replace(/^\w+ = UREPLACE\w+\n/gm, "");
}
