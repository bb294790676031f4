// Translates the prose of the doc comments for the Chinese API reference. The English text is the key, so a changed
// comment has no translation until someone has looked at it again.
import { join } from "node:path";
import { ROOT, readJson } from "./project.mjs";

const FILE = "scripts/api-translations.zh.json";

export class Translations {
  #known = readJson(join(ROOT, FILE));
  #requested = new Set();

  translate(english) {
    const key = english.replace(/\s+/g, " ");
    this.#requested.add(key);
    return this.#known[key] ?? english;
  }

  /** Throws if a text had no translation, or if a translation was not needed. */
  check() {
    const missing = [...this.#requested].filter((key) => !Object.hasOwn(this.#known, key));
    const unused = Object.keys(this.#known).filter((key) => !this.#requested.has(key));
    const lines = [
      ...missing.map((key) => `add ${JSON.stringify(key)}`),
      ...unused.map((key) => `remove ${JSON.stringify(key)}`),
    ];
    if (lines.length > 0) throw new Error(`${FILE} does not match the doc comments:\n${lines.join("\n")}`);
  }
}
