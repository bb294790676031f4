/**
 * What a connection needs from files: certificates, an nkey's seed, a creds file.
 *
 * Law: what is wrong with a file is found before anything is connected, and told with the option and the file's name, never
 * with what is in it. Seeds and creds are read again at each connection, so that they can be exchanged while a node runs;
 * where a file has become unreadable meanwhile, or holds a mistyped seed, what it held last is used.
 */
import { readFileSync } from "node:fs";
import { createSecureContext } from "node:tls";
import { codeOf, invalidOption, reasonOf } from "../errors.ts";
import type { NatsSecurity, NatsTls } from "../ports/nats.ts";
import type { TlsMaterial } from "./nats-diagnosis.ts";

export interface NatsSecrets {
  /** null: none is used. */
  readonly nkeySeed: (() => Uint8Array) | null;
  readonly creds: (() => Uint8Array) | null;
}

/** Both capture the seed. */
const SEED = /\b(SU[A-Z2-7]{56})\b/;
const CREDS =
  /-+BEGIN NATS USER JWT-+\s+\S+\s+-+END NATS USER JWT-+[\s\S]*-+BEGIN USER NKEY SEED-+\s+(SU[A-Z2-7]{56})\s+-+END USER NKEY SEED-+/;

/**
 * `isSeed`: whether the check sum in a seed is right. The client would close the connection for good over one that is not.
 * @throws GraftError INVALID_OPTION
 */
export function readSecrets(security: NatsSecurity, isSeed: (seed: string) => boolean): NatsSecrets {
  refuseSeveral(security);
  const { nkeyFile, credsFile, tls } = security;
  if (tls !== undefined) checkTls(tls);
  const secretOf = (option: string, file: string | undefined, wanted: RegExp, allowed: string) =>
    file === undefined ? null : rereading(option, file, () => cutOut(file, wanted, isSeed), allowed);
  return {
    nkeySeed: secretOf("nkeyFile", nkeyFile, SEED, "a file with the seed of a user's nkey"),
    creds: secretOf("credsFile", credsFile, CREDS, "a file with a user's JWT and seed"),
  };
}

/** What the files hold by now; what cannot be read is left out. */
export function tlsMaterial(tls: NatsTls | undefined): TlsMaterial {
  const read = (file: string | undefined): Buffer | undefined => {
    try {
      return file === undefined ? undefined : readFileSync(file);
    } catch {
      return undefined;
    }
  };
  const [ca, cert, key] = [read(tls?.caFile), read(tls?.certFile), read(tls?.keyFile)];
  return {
    handshakeFirst: tls?.handshakeFirst === true,
    ...(ca === undefined ? {} : { ca }),
    ...(cert === undefined || key === undefined ? {} : { cert, key }),
  };
}

/** `security` for the node `id`: `{node}` is replaced by it. */
export function securityFor(id: string, security: NatsSecurity): NatsSecurity {
  const filled = (text: string): string => text.replaceAll("{node}", id);
  const { tls, user, nkeyFile, credsFile, inboxPrefix } = security;
  return {
    ...security,
    ...(user === undefined ? {} : { user: filled(user) }),
    ...(typeof inboxPrefix === "string" ? { inboxPrefix: filled(inboxPrefix) } : {}),
    ...(nkeyFile === undefined ? {} : { nkeyFile: filled(nkeyFile) }),
    ...(credsFile === undefined ? {} : { credsFile: filled(credsFile) }),
    ...(tls === undefined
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

/** The part that is wanted, without what else the file holds: nsc writes comments around a seed. null: it is not there, or mistyped. */
function cutOut(file: string, wanted: RegExp, isSeed: (seed: string) => boolean): Uint8Array | null {
  const [found, seed] = wanted.exec(readFileSync(file, "latin1")) ?? [];
  if (found === undefined || seed === undefined || !isSeed(seed)) return null;
  return Buffer.from(wanted === SEED ? found : `${found}\n`, "latin1");
}

function rereading(option: string, file: string, cut: () => Uint8Array | null, allowed: string): () => Uint8Array {
  let last = readable(option, file, cut);
  if (last === null) throw invalidOption(option, file, allowed);
  return () => {
    try {
      last = cut() ?? last;
    } catch {
      // It is being exchanged, or was removed: what it held last may still do.
    }
    return last ?? new Uint8Array();
  };
}

function checkTls({ caFile, certFile, keyFile, handshakeFirst = false }: NatsTls): void {
  if (typeof handshakeFirst !== "boolean")
    throw invalidOption("tls.handshakeFirst", String(handshakeFirst), "true or false");
  if ((certFile === undefined) !== (keyFile === undefined))
    throw invalidOption("tls", certFile ?? keyFile ?? "", "a certificate together with its key");
  const read = (option: string, file: string | undefined): Buffer | undefined =>
    file === undefined ? undefined : readable(option, file, () => readFileSync(file));
  const [ca, cert, key] = [read("tls.caFile", caFile), read("tls.certFile", certFile), read("tls.keyFile", keyFile)];
  usable("tls.caFile", caFile, () => createSecureContext(ca === undefined ? {} : { ca }));
  if (ca !== undefined && !ca.includes("-----BEGIN"))
    throw invalidOption("tls.caFile", caFile ?? "", "a certificate in PEM");
  if (cert !== undefined && key !== undefined)
    usable("tls.certFile", `${certFile} with ${keyFile}`, () => createSecureContext({ cert, key }));
}

function readable<T>(option: string, file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const code = codeOf(error);
    throw invalidOption(option, code === "" ? file : `${file} (${code})`, "a file that can be read");
  }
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
