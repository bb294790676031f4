/**
 * What a connection needs from files: certificates, an nkey's seed, a creds file.
 *
 * A problem with a file is found before anything is connected. The error names the option and the file, never the content. The files
 * are read again for each connection attempt, so that they can be replaced while a node runs. If a file has become unusable
 * meanwhile, the last usable content is used.
 */
import { X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { invalidOption, isRecord, reasonOf } from "../errors.ts";
import { readTextFile } from "../input/text-file.ts";
import type { NatsSecurity, NatsTls } from "../ports/nats.ts";

/** The content of the TLS files, as `tls.connect` takes it. */
export interface TlsPem {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
}

/** Each function reads its files synchronously and never throws. */
export interface NatsSecrets {
  /** null: none is used. */
  readonly nkeySeed: (() => Uint8Array) | null;
  readonly creds: (() => Uint8Array) | null;
  readonly tlsPem: () => TlsPem;
}

type SeedCheck = (seed: string) => boolean;

/** Neither is anchored, because nsc writes comments around what is wanted. */
const SEED = /\bSU[A-Z2-7]{56}\b/;
const CREDS =
  /-BEGIN NATS USER JWT-+\s+([\w.=-]+)\s+-+END NATS USER JWT-[\s\S]*-BEGIN USER NKEY SEED-+\s+(SU[A-Z2-7]{56})\s+-+END USER NKEY SEED-/;

/**
 * `isSeed` verifies the checksum of a seed. The client would close the connection for good over a mistyped one.
 * @throws GraftError INVALID_OPTION
 */
export function readSecrets(security: NatsSecurity, isSeed: SeedCheck): NatsSecrets {
  refuseSeveral(security);
  const { nkeyFile, credsFile, tls = {} } = security;
  checkTlsOptions(tls);
  return {
    tlsPem: rereading<TlsPem>((last) => readCheckedPem(tls, last)),
    nkeySeed: nkeyFile === undefined ? null : rereading(() => readSeed(nkeyFile, isSeed)),
    creds: credsFile === undefined ? null : rereading(() => readCreds(credsFile, isSeed)),
  };
}

/** `security` for the node `id`: `{node}` is replaced by it. */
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

function refuseSeveral({ user, pass, token, nkeyFile, credsFile }: NatsSecurity): void {
  const given = Object.entries({ user, token, nkeyFile, credsFile }).filter(([, value]) => value !== undefined);
  const names = given.map(([name]) => name).join(", ");
  if (given.length > 1) throw invalidOption(names, "several at once", "one of user, token, nkeyFile and credsFile");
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

function readSeed(file: string, isSeed: SeedCheck): Uint8Array {
  const [seed] = SEED.exec(readTextFile("nkeyFile", file)) ?? [];
  if (seed === undefined || !isSeed(seed))
    throw invalidOption("nkeyFile", file, "a file with the seed of a user's nkey");
  return Buffer.from(seed);
}

/** Returns the creds in the exact layout of nsc, because the client's parser accepts no other white space. */
function readCreds(file: string, isSeed: SeedCheck): Uint8Array {
  const [, jwt, seed] = CREDS.exec(readTextFile("credsFile", file)) ?? [];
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
    throw invalidOption("tls", certFile ?? keyFile ?? "", "a certificate together with its key");
}

/** OpenSSL skips a block that is indented, as it is after a copy from YAML, so each line is trimmed. */
function readPem(option: string, file: string): Buffer {
  const lines = readTextFile(option, file).split("\n");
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

/** What OpenSSL says names what it could not make sense of, and repeats none of it. */
function usable(option: string, value: string | undefined, use: () => unknown): void {
  try {
    use();
  } catch (error) {
    const reason = reasonOf(error);
    throw invalidOption(option, `${value} (${reason})`, "certificates and keys in PEM that belong together");
  }
}
