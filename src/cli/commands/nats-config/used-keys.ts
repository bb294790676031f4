/**
 * The file in the folder of keys that records which keys a configuration has held, and which of them a later one has
 * left out. The key files alone cannot tell a revoked key from one that a new user has handed in.
 *
 * Invariant: a revoked key gains no login again, under any user's name, until its line is deleted by hand.
 */
import { randomBytes } from "node:crypto";
import { existsSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeOf } from "../../../lib/errors.ts";
import { readKeyFile } from "../../../lib/platform/text-file.ts";
import { ConfigFileError } from "./file-error.ts";
import { type NatsConfigMessage, natsConfigText as text, unreadableText } from "./text.ts";

const KEY_RECORD = "graft-keys.txt";

const HEAD = "# graft nats-config lists here the public keys that it has used. It refuses to use a revoked one again.";
const ENTRY = /^(active|revoked)\s+(\S+)\s+(\S+)\s+(U[A-Z2-7]{55})$/;

/** The users of one configuration by their public keys. */
export type UsersByKey = ReadonlyMap<string, string>;

interface Entry {
  readonly isRevoked: boolean;
  readonly cluster: string;
  readonly user: string;
  readonly key: string;
}

export class UsedKeys {
  readonly #file: string;
  readonly #cluster: string;
  readonly #entries: readonly Entry[];
  /** The keys that can log in to the cluster until the new configuration is loaded. */
  readonly #active: UsersByKey;

  /**
   * @param earlier The users of the file of `--from`. They count as active whatever the record says, because the output
   * that left them out may never have been used.
   * @throws ConfigFileError
   */
  constructor(folder: string, cluster: string, earlier: UsersByKey) {
    this.#file = join(folder, KEY_RECORD);
    this.#cluster = cluster;
    this.#entries = entriesIn(this.#file);
    const recorded = this.#entries.filter((entry) => !entry.isRevoked && entry.cluster === cluster);
    this.#active = new Map([...recorded.map(({ key, user }) => [key, user] as const), ...earlier]);
  }

  /** @throws ConfigFileError */
  refuseRevoked(user: string, key: string, file: string): void {
    if (this.#active.has(key) || !this.#entries.some((entry) => entry.isRevoked && entry.key === key)) return;
    throw new ConfigFileError("keys", file, text("keys.revoked", { user, file, key, record: this.#file }));
  }

  /** Records `users` as active, and the cluster's other keys as revoked. A read-only folder stops no revocation. */
  save(users: UsersByKey, notify: (message: NatsConfigMessage) => void): void {
    const cluster = this.#cluster;
    const used = [...new Map([...this.#active, ...users])];
    const entries = [
      ...this.#entries.filter((entry) => entry.cluster !== cluster || !used.some(([key]) => key === entry.key)),
      ...used.map(([key, user]) => ({ isRevoked: !users.has(key), cluster, user, key })),
    ];
    if (textOf(entries) === textOf(this.#entries)) return;
    try {
      replaceFile(this.#file, textOf(entries));
    } catch (error) {
      const revoked = used.filter(([key]) => !users.has(key)).map(([, user]) => user);
      if (revoked.length > 0)
        notify(text("keys.notRecorded", { record: this.#file, reason: codeOf(error), users: revoked.join(", ") }));
    }
  }
}

function entriesIn(file: string): Entry[] {
  return linesIn(file).flatMap((line, index) => {
    if (line === "" || line.startsWith("#")) return [];
    const [, state, cluster = "", user = "", key] = ENTRY.exec(line) ?? [];
    if (key === undefined) throw new ConfigFileError("keys", file, text("keys.badRecord", { file, line: index + 1 }));
    return [{ isRevoked: state === "revoked", cluster, user, key }];
  });
}

function linesIn(file: string): string[] {
  try {
    const content = existsSync(file) ? readKeyFile("keys", file) : "";
    return content.split("\n").map((line) => line.trim());
  } catch (error) {
    throw new ConfigFileError("keys", file, unreadableText(file, error));
  }
}

const lineOf = ({ isRevoked, cluster, user, key }: Entry): string =>
  `${isRevoked ? "revoked" : "active"} ${cluster} ${user} ${key}`;

const textOf = (entries: readonly Entry[]): string => [HEAD, ...entries.map(lineOf).sort(), ""].join("\n");

/** A write that fails leaves the file as it was. */
function replaceFile(file: string, content: string): void {
  const temporary = `${file}.${randomBytes(4).toString("hex")}.partial`;
  try {
    writeFileSync(temporary, content, { flag: "wx", flush: true });
    renameSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}
