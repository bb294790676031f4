/**
 * Reads the files that a NATS connection needs: certificates, an nkey seed, or a creds file.
 *
 * A problem with a file is found before anything is connected. The error names the option and the file, never the
 * content. The files are read again for each connection attempt, so that they can be replaced while a node runs. If a
 * file has become unusable meanwhile, the last usable content is used.
 */
import { X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { invalidOption, isRecord, reasonOf } from "../errors.ts";
import { readSecretFile } from "../platform/secret-file.ts";
import type { NatsSecurity, NatsTls } from "./security.ts";

/** The content of the TLS files, as `tls.connect` takes it. */
export interface TlsPem {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
}

/** Each function reads its files synchronously and never throws. */
export interface NatsSecrets {
  /** null if the option is not set. */
  readonly nkeySeed: (() => Uint8Array) | null;
  readonly creds: (() => Uint8Array) | null;
  readonly tlsPem: () => TlsPem;
}

type SeedCheck = (seed: string) => boolean;

/** Neither pattern is anchored, because nsc writes comments around the content. */
const SEED = /\bSU[A-Z2-7]{56}\b/;
const CREDS =
  /-BEGIN NATS USER JWT-+\s+([\w.=-]+)\s+-+END NATS USER JWT-[\s\S]*-BEGIN USER NKEY SEED-+\s+(SU[A-Z2-7]{56})\s+-+END USER NKEY SEED-/;

/**
 * Reads and checks the files. `isSeed` verifies the checksum of a seed, because the client would close the connection
 * permanently if the seed were mistyped.
 * @throws GraftError INVALID_OPTION
 */
export function readSecrets(security: NatsSecurity, isSeed: SeedCheck): NatsSecrets {
  refuseSeveral(security);
  const { nkeyFile, credsFile } = security;
  const tls = security.tls ?? {};
  checkTlsOptions(tls);
  return {
    tlsPem: rereading<TlsPem>((last) => readCheckedPem(tls, last)),
    nkeySeed: nkeyFile === undefined ? null : rereading(() => readSeed(nkeyFile, isSeed)),
    creds: credsFile === undefined ? null : rereading(() => readCreds(credsFile, isSeed)),
  };
}

/** Returns `security` with every `{node}` placeholder replaced by `id`. */
export function securityFor(id: string, security: NatsSecurity): NatsSecurity {
  const filled = (text: string): string => text.replaceAll("{node}", id);
  const { tls, user, nkeyFile, credsFile, inboxPrefix } = security;
  return {
    ...security,
    ...(typeof user === "string" ? { user: filled(user) } : {}),
    ...(typeof inboxPrefix === "string" ? { inboxPrefix: filled(inboxPrefix) } : {}),
    ...(typeof nkeyFile === "string" ? { nkeyFile: filled(nkeyFile) } : {}),
    ...(typeof credsFile === "string" ? { credsFile: filled(credsFile) } : {}),
    ...(!isRecord(tls)
      ? {}
      : {
          tls: Object.fromEntries(
            Object.entries(tls).map(([name, value]) => [name, typeof value === "string" ? filled(value) : value]),
          ),
        }),
  };
}

/**
 * A key may go together with a user or a token: the key selects an auth callout service, which then checks the other.
 */
function refuseSeveral({ user, pass, token, nkeyFile, credsFile }: NatsSecurity): void {
  for (const pair of [
    { user, token },
    { nkeyFile, credsFile },
  ])
    if (!Object.values(pair).includes(undefined))
      throw invalidOption(Object.keys(pair).join(", "), "both at once", "one of the two");
  if (pass !== undefined && user === undefined) throw invalidOption("pass", "given alone", "a password with its user");
}

/** Reads once now, which may throw, and again at each call of the result, which falls back on the last good value. */
function rereading<T>(read: (last?: T) => T): () => T {
  let last = read();
  return () => {
    try {
      last = read(last);
    } catch {
      // The file is being replaced, or was removed. Its last content may still be accepted.
    }
    return last;
  };
}

/** Returns the first seed of a user in the text of a file, or null if it has none or the seed is mistyped. */
export function seedIn(text: string, isSeed: SeedCheck): string | null {
  const [seed] = SEED.exec(text) ?? [];
  return seed !== undefined && isSeed(seed) ? seed : null;
}

function readSeed(file: string, isSeed: SeedCheck): Uint8Array {
  const seed = seedIn(readSecretFile("nkeyFile", file), isSeed);
  if (seed === null) throw invalidOption("nkeyFile", file, "a file with the seed of a user's nkey");
  return Buffer.from(seed);
}

/** Returns the creds in the exact layout of nsc, because the client's parser accepts no other white space. */
function readCreds(file: string, isSeed: SeedCheck): Uint8Array {
  const [, jwt, seed] = CREDS.exec(readSecretFile("credsFile", file)) ?? [];
  if (jwt === undefined || seed === undefined || !isSeed(seed))
    throw invalidOption("credsFile", file, "a file with a user's JWT and seed");
  const block = (label: string, content: string): string =>
    `-----BEGIN ${label}-----\n${content}\n------END ${label}------\n`;
  return Buffer.from(`${block("NATS USER JWT", jwt)}\n${block("USER NKEY SEED", seed)}`);
}

function checkTlsOptions({ certFile, keyFile, handshakeFirst = false }: NatsTls): void {
  if (typeof handshakeFirst !== "boolean")
    throw invalidOption("tls.handshakeFirst", String(handshakeFirst), "true or false");
  if ((certFile === undefined) !== (keyFile === undefined))
    throw invalidOption(
      "tls",
      certFile === undefined ? "only a key" : "only a certificate",
      "a certificate together with its key",
    );
}

/** OpenSSL skips a block that is indented, as it is after a copy from YAML, so each line is trimmed. */
function readPem(option: string, file: string): Buffer {
  const lines = readSecretFile(option, file).split("\n");
  return Buffer.from(lines.map((line) => line.trim()).join("\n"));
}

function pemOf(tls: NatsTls): TlsPem {
  const [ca, cert, key] = (["caFile", "certFile", "keyFile"] as const).map((name) => {
    const file = tls[name];
    return file === undefined ? undefined : readPem(`tls.${name}`, file);
  });
  return { ...(ca === undefined ? {} : { ca }), ...(cert === undefined || key === undefined ? {} : { cert, key }) };
}

/** Content that equals `last` is not parsed again. */
function readCheckedPem(tls: NatsTls, last: TlsPem | undefined): TlsPem {
  const pem = pemOf(tls);
  if (isDeepStrictEqual(pem, last)) return pem;
  const { ca, cert, key } = pem;
  const { caFile, certFile, keyFile } = tls;
  if (ca?.includes("-----BEGIN") === false) throw invalidOption("tls.caFile", caFile, "a certificate in PEM");
  // `createSecureContext` ignores a CA that it cannot parse.
  if (ca !== undefined) usable("tls.caFile", caFile, () => new X509Certificate(ca));
  if (cert !== undefined && key !== undefined)
    usable("tls.certFile", `${certFile} with ${keyFile}`, () => createSecureContext({ cert, key }));
  return pem;
}

/**
 * Runs `use` and converts its error. OpenSSL's messages never quote the content of a file, so they are safe to show.
 */
function usable(option: string, value: string | undefined, use: () => unknown): void {
  try {
    use();
  } catch (error) {
    const reason = reasonOf(error);
    throw invalidOption(option, `${value} (${reason})`, "certificates and keys in PEM that belong together");
  }
}
