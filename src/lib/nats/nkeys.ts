/** Makes and checks the nkeys of NATS users. A seed is the secret from which the key pair is derived. */
import { nkeys } from "nats";

/** The pattern is not anchored, because a file may have comments or a label around the key. */
const PUBLIC_KEY = /\bU[A-Z2-7]{55}\b/g;

export const newSeed = (): string => Buffer.from(nkeys.createUser().getSeed()).toString();

export const publicKeyOf = (seed: string): string => nkeys.fromSeed(Buffer.from(seed)).getPublicKey();

export function isSeed(text: string): boolean {
  try {
    nkeys.fromSeed(Buffer.from(text)).clear();
    return true;
  } catch {
    return false;
  }
}

/** Returns the distinct words of a text that look like a user's public key. Their checksums are not checked. */
export const publicKeysIn = (text: string): string[] => [...new Set(text.match(PUBLIC_KEY))];

/** Returns the user's public key in the text of a file, or null if it has none, several, or a wrong checksum. */
export function publicKeyIn(text: string): string | null {
  const [key, ...others] = publicKeysIn(text);
  if (key === undefined || others.length > 0) return null;
  try {
    nkeys.fromPublic(key);
    return key;
  } catch {
    return null;
  }
}
