/**
 * Reads the nkey users of a nats-server's configuration, with the subjects that they may use. The subjects are read
 * from the text, and not derived from the recorded command, because either may have been edited by hand.
 *
 * Only subjects that a user's own entry allows are understood, and outside a list they must be quoted. `changes.ts`
 * reports all other settings by their line.
 */
import { publicKeysIn } from "../../../lib/nats/nkeys.ts";
import type { NatsPermissions } from "../../../lib/operations/nats-config/permissions.ts";

export interface Login extends NatsPermissions {
  /** A key that was added by hand without a name is its own name. */
  readonly user: string;
}

export type Direction = keyof NatsPermissions;

/** What a pair of braces holds, without the users that are nested in it. */
interface Block extends Record<Direction, string[]> {
  readonly userByKey: Map<string, string>;
}

/** A string is matched too, because a `#` or `//` inside it begins no comment. */
const STRING_OR_COMMENT = /("[^"]*"|'[^']*')|(?:#|\/\/).*/g;

/** The comment that stands above the key of each user. */
const USER_COMMENT = /^\s*#\s*([\w-]+)\s*$/;

/** A quoted value, a name with or without quotes, or a bracket. Between square brackets, a name is a value too. */
const TOKEN = /(["'])(?<value>(?:(?!\1).)*)\1(?!\s*[:=])|["']?(?<name>[\w.*>$-]+)["']?|[{}[\]]/g;

/** Returns a line without its comment and its indentation. */
export const settingOf = (line: string): string => line.replace(STRING_OR_COMMENT, "$1").trim();

/** Returns the login of each public key. */
export function loginsIn(configuration: string): Map<string, Login> {
  const reader = new LoginReader();
  const lines = configuration.split("\n");
  for (const [index, line] of lines.entries()) {
    const [, user] = USER_COMMENT.exec(lines[index - 1] ?? "") ?? [];
    for (const token of settingOf(line).matchAll(TOKEN)) reader.read(token, user);
  }
  return reader.finish();
}

const emptyBlock = (): Block => ({ userByKey: new Map(), publish: [], subscribe: [] });

/** Without a list, the server allows every subject. */
const allowedBy = (subjects: readonly string[]): readonly string[] => (subjects.length === 0 ? [">"] : subjects);

class LoginReader {
  readonly #logins = new Map<string, Login>();
  readonly #outerBlocks: Block[] = [];
  #block = emptyBlock();
  #direction: Direction = "publish";
  /** False outside a list of allowed subjects, where a value may be a password. */
  #isInList = false;
  /** True between the square brackets of such a list. */
  #isInBrackets = false;

  read({ 0: token, groups: { name, value } = {} }: RegExpMatchArray, user: string | undefined): void {
    for (const key of publicKeysIn(token)) this.#block.userByKey.set(key, user ?? key);
    if (token === "{") this.#openBlock();
    else if (token === "[") this.#isInBrackets = this.#isInList;
    else if (this.#isInBrackets && name !== undefined) this.#block[this.#direction].push(name);
    else if (value === undefined) {
      this.#isInBrackets = false;
      if (token === "}") this.#closeBlock();
      if (name === "publish" || name === "subscribe") this.#direction = name;
      this.#isInList = name === this.#direction || name === "allow";
    } else if (this.#isInList) this.#block[this.#direction].push(value);
  }

  finish(): Map<string, Login> {
    while (this.#outerBlocks.length > 0) this.#closeBlock();
    this.#closeBlock();
    return this.#logins;
  }

  #openBlock(): void {
    this.#outerBlocks.push(this.#block);
    this.#block = emptyBlock();
  }

  #closeBlock(): void {
    const { userByKey, publish, subscribe } = this.#block;
    this.#block = this.#outerBlocks.pop() ?? emptyBlock();
    for (const [key, user] of userByKey)
      this.#logins.set(key, { user, publish: allowedBy(publish), subscribe: allowedBy(subscribe) });
    if (userByKey.size > 0) return;
    this.#block.publish = this.#block.publish.concat(publish);
    this.#block.subscribe = this.#block.subscribe.concat(subscribe);
  }
}
