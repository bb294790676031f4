/**
 * The folder of `graft nats-config --keys`, which holds each user's public key in USER.pub and its seed in USER.nk.
 *
 * Invariant: no existing key file is changed, no message repeats a seed, and nothing is written until the keys of all
 * users have been checked.
 */
import {
  accessSync,
  closeSync,
  constants,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, parse } from "node:path";
import { codeOf, reasonOf } from "../../../lib/errors.ts";
import { seedIn } from "../../../lib/nats/credentials.ts";
import { isSeed, newSeed, publicKeyIn, publicKeyOf } from "../../../lib/nats/nkeys.ts";
import { readKeyFile } from "../../../lib/platform/text-file.ts";
import { ConfigFileError } from "./file-error.ts";
import { type NatsConfigMessage, natsConfigText as text, unreadableText } from "./text.ts";
import { UsedKeys, type UsersByKey } from "./used-keys.ts";

type Notify = (message: NatsConfigMessage) => void;

interface KeyRequest {
  readonly cluster: string;
  readonly users: readonly string[];
  /** The users of the file of `--from`. It is empty without that file. */
  readonly earlier: UsersByKey;
}

interface KeyFiles {
  readonly user: string;
  readonly seedFile: string;
  readonly publicFile: string;
}

interface StoredKey {
  readonly publicKey: string;
  /** The file from which the key was read or derived. */
  readonly file: string;
}

/**
 * Returns the public key of each user, and makes the keys that are missing. `notify` receives a message about each
 * file that was written, and about the keys that belong to none of the users.
 * @throws ConfigFileError
 */
export function providePublicKeys(folder: string, request: KeyRequest, notify: Notify): Map<string, string> {
  const { cluster, users, earlier } = request;
  const names = namesIn(folder);
  const record = new UsedKeys(folder, cluster, earlier);
  const existing = new Set(names.map((name) => join(folder, name)));
  const found = users.map((user) => {
    const files = { user, seedFile: join(folder, `${user}.nk`), publicFile: join(folder, `${user}.pub`) };
    return { files, stored: readKey(files, existing) };
  });
  refuseSharedKeys(found.flatMap(({ stored }) => stored ?? []));
  for (const { files, stored } of found)
    if (stored !== null) record.refuseRevoked(files.user, stored.publicKey, stored.file);

  const publicKeys = new Map<string, string>();
  for (const { files, stored } of found) {
    if (stored?.file === files.seedFile) saveDerivedKey(files, stored.publicKey, notify);
    publicKeys.set(files.user, stored?.publicKey ?? makeKey(files, notify));
  }
  record.save(new Map([...publicKeys].map(([user, key]) => [key, user])), notify);
  const leftOut = names.filter((name) => /\.(nk|pub)$/.test(name) && !publicKeys.has(parse(name).name));
  if (leftOut.length > 0) notify(text("keys.leftOut", { files: leftOut.join(", ") }));
  return publicKeys;
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (codeOf(error) === "ENOENT") return [];
    throw new ConfigFileError("keys", folder, text("keys.notAFolder", { folder, reason: codeOf(error) }));
  }
}

/** Returns null if the user has neither file. */
function readKey({ seedFile, publicFile }: KeyFiles, existing: ReadonlySet<string>): StoredKey | null {
  if (!existing.has(publicFile))
    return existing.has(seedFile) ? { publicKey: deriveKey(seedFile), file: seedFile } : null;
  const publicKey = publicKeyIn(contentOf(publicFile));
  if (publicKey === null) throw new ConfigFileError("keys", publicFile, text("keys.badPublicKey", { publicFile }));
  // A seed that has been handed out is gone, or belongs to another user of the host.
  if (isReadable(seedFile) && deriveKey(seedFile) !== publicKey)
    throw new ConfigFileError("keys", publicFile, text("keys.notAPair", { publicFile, seedFile }));
  return { publicKey, file: publicFile };
}

function deriveKey(seedFile: string): string {
  const seed = seedIn(contentOf(seedFile), isSeed);
  if (seed === null) throw new ConfigFileError("keys", seedFile, text("keys.badSeed", { seedFile }));
  return publicKeyOf(seed);
}

function contentOf(file: string): string {
  try {
    return readKeyFile("keys", file);
  } catch (error) {
    throw new ConfigFileError("keys", file, unreadableText(file, error));
  }
}

function isReadable(file: string): boolean {
  try {
    accessSync(file, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

/** The server knows a user only by its key. */
function refuseSharedKeys(keys: readonly StoredKey[]): void {
  const fileByKey = new Map<string, string>();
  for (const { publicKey, file } of keys) {
    const other = fileByKey.get(publicKey);
    if (other !== undefined) throw new ConfigFileError("keys", file, text("keys.shared", { file, other }));
    fileByKey.set(publicKey, file);
  }
}

/** The seed is written first, because the next run can derive a missing public key from it. */
function makeKey(files: KeyFiles, notify: Notify): string {
  const { user, seedFile, publicFile } = files;
  const seed = newSeed();
  const publicKey = publicKeyOf(seed);
  try {
    mkdirSync(dirname(seedFile), { recursive: true, mode: 0o700 });
    createFile(seedFile, seed, 0o600);
    createFile(publicFile, publicKey, 0o644);
  } catch (error) {
    throw new ConfigFileError("keys", seedFile, text("keys.notMade", { user, reason: reasonOf(error) }));
  }
  notify(text("keys.made", files));
  return publicKey;
}

/** Without this file, the user would get a new key once its seed has been handed out. The folder may be read-only. */
function saveDerivedKey({ seedFile, publicFile }: KeyFiles, publicKey: string, notify: Notify): void {
  try {
    createFile(publicFile, publicKey, 0o644);
    notify(text("keys.derived", { seedFile, publicFile }));
  } catch (error) {
    notify(text("keys.notSaved", { seedFile, publicFile, reason: codeOf(error) }));
  }
}

/** Fails if the file exists. A failed write leaves no file, which the next run would refuse as malformed. */
function createFile(file: string, line: string, mode: number): void {
  const descriptor = openSync(file, "wx", mode);
  try {
    writeFileSync(descriptor, `${line}\n`);
    fsyncSync(descriptor);
  } catch (error) {
    rmSync(file);
    throw error;
  } finally {
    closeSync(descriptor);
  }
}
