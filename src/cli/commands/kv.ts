/**
 * `graft-kv`, from its words to its exit code: 0 done, 1 failed, 2 wrong usage, 3 not found or in conflict. A script must not take a
 * cluster that is away for a key that is not there, nor a write whose outcome is not known for one that was refused.
 *
 * Law: as in `client-run`; and a value goes out as it is, byte for byte, and nothing else with it, but for the end of the line on a
 * terminal.
 */
import { isUtf8 } from "node:buffer";
import { sayIn } from "../../i18n/messages.ts";
import { printable } from "../../i18n/text-width.ts";
import { reasonOf } from "../../lib/errors.ts";
import { KV_TABLE, type KvRequest, type KvSettings, parseKvArguments, type ValueSource } from "../args/kv-arguments.ts";
import { type ClientExitCode, ClientRun } from "./client-run.ts";
import type { KvItem, KvStore, KvWorld, PageOptions } from "./kv-environment.ts";

/** Resolves when all is done and the connection is closed; what was written may still be on its way. */
export function runKvCommand(world: KvWorld): Promise<ClientExitCode> {
  const run = new ClientRun(world, KV_TABLE);
  const task = new KvTask(world, run);
  return run.run(parseKvArguments(world.args, world.env), (settings) => task.connected(settings));
}

class KvTask {
  readonly #world: KvWorld;
  readonly #run: ClientRun;

  constructor(world: KvWorld, run: ClientRun) {
    this.#world = world;
    this.#run = run;
  }

  async connected(settings: KvSettings): Promise<ClientExitCode> {
    const { nats: servers, security, name: cluster, timeoutMs: callTimeoutMs, request } = settings;
    const value = "value" in request ? await this.#valueOf(request.value) : new Uint8Array();
    if (value === null) return 1;
    const connection = await this.#world.connect({ ...security, servers, cluster, callTimeoutMs });
    try {
      return await this.#perform(connection.client, settings, value);
    } finally {
      await connection.close();
    }
  }

  async #valueOf(source: ValueSource): Promise<Uint8Array | null> {
    if ("text" in source) return new TextEncoder().encode(source.text);
    try {
      return await this.#world.readFile(source.file);
    } catch (error) {
      const values = { file: printable(source.file), reason: reasonOf(error) };
      this.#run.tell("error", { code: "FILE_UNREADABLE", message: sayIn("en")("kv.fileUnreadable", values), values });
      this.#run.complain(this.#run.say("kv.fileUnreadable", values));
      return null;
    }
  }

  #perform(store: KvStore, settings: KvSettings, value: Uint8Array): Promise<ClientExitCode> {
    const { request } = settings;
    switch (request.type) {
      case "put":
        return this.#put(store, request.key, value);
      case "get":
        return this.#get(store, request.key, settings);
      case "delete":
        return this.#delete(store, request);
      case "cas":
        return this.#cas(store, request, value);
      case "list":
        return this.#list(store, request.prefix, settings);
    }
  }

  async #put(store: KvStore, key: string, value: Uint8Array): Promise<ClientExitCode> {
    return this.#written("put", key, await store.put(key, value));
  }

  async #cas(store: KvStore, request: Extract<KvRequest, { type: "cas" }>, value: Uint8Array): Promise<ClientExitCode> {
    const { key, revision } = request;
    const expectation = revision === null ? ({ type: "absent" } as const) : ({ type: "revision", revision } as const);
    const outcome = await store.compareAndSet(key, expectation, value);
    return outcome.done ? this.#written("cas", key, outcome.revision) : this.#conflict(key, outcome.revision);
  }

  async #delete(
    store: KvStore,
    { key, revision: expected }: Extract<KvRequest, { type: "delete" }>,
  ): Promise<ClientExitCode> {
    const outcome =
      expected === null
        ? { done: true, revision: await store.delete(key) }
        : await store.compareAndDelete(key, { type: "revision", revision: expected });
    const { done, revision } = outcome;
    if (!done) return this.#conflict(key, revision);
    if (revision === null) return this.#notFound(key);
    this.#run.tell("delete", { key, revision });
    return 0;
  }

  /** `found`: the revision that is there; null: there is no such key. */
  #conflict(key: string, found: number | null): ClientExitCode {
    this.#run.tell("conflict", { key, revision: found });
    const text =
      found === null ? this.#notFoundText(key) : this.#run.say("kv.conflict", { key: printable(key), found });
    this.#run.complain(text);
    return 3;
  }

  async #get(store: KvStore, key: string, { consistency }: KvSettings): Promise<ClientExitCode> {
    const item = await store.get(key, consistency);
    if (item === null) return this.#notFound(key);
    if (this.#run.json) this.#run.tell("get", jsonItem(item));
    else this.#world.stdout.write(item.value);
    // A shell's prompt would stand right behind the value.
    if (!this.#run.json && this.#run.stdout.isTTY) this.#run.stdout.write("\n");
    return 0;
  }

  async #list(store: KvStore, prefix: string, { consistency }: KvSettings): Promise<ClientExitCode> {
    let count = 0;
    let after: string | null = "";
    while (after !== null && !this.#run.stdout.isBroken) {
      const { lines, next } = await this.#page(store, { prefix, after, consistency });
      for (const line of lines) line();
      count += lines.length;
      after = next;
    }
    this.#run.tell("list", { prefix, count });
    return 0;
  }

  /** Without `--json` the values are not asked for. */
  async #page(store: KvStore, page: PageOptions): Promise<{ lines: (() => void)[]; next: string | null }> {
    if (this.#run.json) {
      const { items, next } = await store.list(page);
      return { lines: items.map((item) => () => this.#run.tell("item", jsonItem(item))), next };
    }
    const { items, next } = await store.listKeys(page);
    return {
      lines: items.map(
        ({ key }) =>
          () =>
            this.#run.stdout.write(`${printable(key)}\n`),
      ),
      next,
    };
  }

  #written(type: "put" | "cas", key: string, revision: number): ClientExitCode {
    this.#run.tell(type, { key, revision });
    if (!this.#run.json) this.#run.stdout.write(`${this.#run.say("kv.revision", { revision })}\n`);
    return 0;
  }

  #notFound(key: string): ClientExitCode {
    this.#run.tell("notFound", { key });
    this.#run.complain(this.#notFoundText(key));
    return 3;
  }

  #notFoundText(key: string): string {
    return this.#run.say("kv.notFound", { key: printable(key) });
  }
}

/** Text as `value`, anything else as `valueBase64`. */
function jsonItem({ key, revision, value }: KvItem): object {
  const bytes = Buffer.from(value);
  return isUtf8(bytes)
    ? { key, revision, value: bytes.toString("utf8") }
    : { key, revision, valueBase64: bytes.toString("base64") };
}
