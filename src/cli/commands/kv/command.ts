/**
 * `graft kv`: reads and writes the key-value store of a running cluster.
 *
 * The exit code is 0 for success, 1 for failure, 2 for wrong usage or a bad file, and 3 for a missing key or a
 * conflict. Code 3 lets a script distinguish a missing key from an unreachable cluster, and a rejected write from a
 * write whose outcome is unknown.
 *
 * `get` prints a value byte for byte. It appends a newline only on a terminal.
 */

import { printable } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import { storeOptions } from "../../args/client-flags.ts";
import { sourceOf } from "../../args/standard-streams.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { KV_SYNTAX, type KvCommandRequest, type KvSettings, kvText, type ValueSource } from "./arguments.ts";
import type { KvCommandEnvironment, KvConnection, KvPageOptions, KvStore } from "./environment.ts";
import { readValue } from "./file/read.ts";
import { KvImport } from "./import.ts";
import { jsonItem, listedItem } from "./items.ts";
import { watchKeys } from "./watch.ts";

export const KV_COMMAND = defineCommand<KvSettings, KvCommandEnvironment>({
  ...KV_SYNTAX,
  perform: (run, settings, environment) => new KvTask(environment, run, settings).perform(),
  processEnvironment: () => ({
    ...thisProcess,
    sourceOf,
    async connect(target) {
      const graft = await connect({ ...target, name: "graft-kv" });
      return { client: graft.kv, space: () => graft.limits.get(), close: () => graft.close() };
    },
  }),
});

type Request<Type> = Extract<KvCommandRequest, { type: Type }>;

class KvTask {
  readonly #environment: KvCommandEnvironment;
  readonly #run: CommandRun;
  readonly #settings: KvSettings;

  constructor(environment: KvCommandEnvironment, run: CommandRun, settings: KvSettings) {
    this.#environment = environment;
    this.#run = run;
    this.#settings = settings;
  }

  /** Files are read and checked before the command connects. */
  async perform(): Promise<ExitCode> {
    const { request, namespace } = this.#settings;
    if (request.type === "import")
      return new KvImport(this.#run, this.#environment, request, namespace).perform((use) => this.#connected(use));
    const value = "value" in request ? await this.#read(request.value) : new Uint8Array();
    return value === null ? 2 : this.#connected(({ client }) => this.#call(client, request, value));
  }

  async #connected(use: (connection: KvConnection) => Promise<ExitCode>): Promise<ExitCode> {
    const connection = await this.#environment.connect(storeOptions(this.#settings));
    try {
      return await use(connection);
    } finally {
      await connection.close();
    }
  }

  /** Reports a file that cannot be used, and returns null for it. */
  async #read(source: ValueSource): Promise<Uint8Array | null> {
    if ("text" in source) return new TextEncoder().encode(source.text);
    return readValue(this.#run, source.file, this.#environment.sourceOf(source.file));
  }

  #call(store: KvStore, request: Exclude<KvCommandRequest, Request<"import">>, value: Uint8Array): Promise<ExitCode> {
    switch (request.type) {
      case "put":
        return this.#put(store, request, value);
      case "get":
        return this.#get(store, request.key);
      case "delete":
        return this.#delete(store, request);
      case "deletePrefix":
        return this.#deletePrefix(store, request.prefix);
      case "increment":
        return this.#increment(store, request);
      case "cas":
        return this.#cas(store, request, value);
      case "list":
        return this.#list(store, request.prefix);
      case "watch":
        return watchKeys(this.#run, this.#environment, store, request);
    }
  }

  async #put(store: KvStore, { key, ttlMs }: Request<"put">, value: Uint8Array): Promise<ExitCode> {
    return this.#written("put", key, await store.put(key, value, ttlMs === null ? undefined : { ttlMs }));
  }

  async #cas(store: KvStore, request: Request<"cas">, value: Uint8Array): Promise<ExitCode> {
    const { key, revision } = request;
    const expectation = revision === null ? ({ type: "absent" } as const) : ({ type: "revision", revision } as const);
    const outcome = await store.compareAndSet(key, expectation, value);
    return outcome.done ? this.#written("cas", key, outcome.revision) : this.#conflict(key, outcome.revision);
  }

  async #delete(store: KvStore, { key, revision: expected }: Request<"delete">): Promise<ExitCode> {
    const outcome =
      expected === null
        ? { done: true, revision: await store.delete(key) }
        : await store.compareAndDelete(key, { type: "revision", revision: expected });
    const { done, revision } = outcome;
    if (!done) return this.#conflict(key, revision);
    if (revision === null) return this.#notFound(key);
    this.#run.emitJson("delete", { key, revision });
    return 0;
  }

  async #deletePrefix(store: KvStore, prefix: string): Promise<ExitCode> {
    const { language, stderr } = this.#run;
    const bar = new ProgressBar(stderr, this.#environment.nowMs);
    const onProgress = (count: number): void => bar.showText(kvText("deleting")(language), String(count));
    const count = await store.deletePrefix(prefix, { onProgress }).finally(() => bar.clear());
    this.#run.emitJson("deletePrefix", { prefix, count });
    this.#run.print(kvText("deleted", { count })(language));
    return 0;
  }

  async #increment(store: KvStore, { key, by, ttlMs }: Request<"increment">): Promise<ExitCode> {
    const value = await store.increment(key, by, ttlMs === null ? undefined : { ttlMs });
    this.#run.emitJson("increment", { key, value });
    this.#run.print(String(value));
    return 0;
  }

  /** `found` is the key's current revision, or null if the key does not exist. */
  #conflict(key: string, found: number | null): ExitCode {
    this.#run.emitJson("conflict", { key, revision: found });
    const text =
      found === null ? this.#notFoundText(key) : this.#run.translate("kv.conflict", { key: printable(key), found });
    this.#run.printError(text);
    return 3;
  }

  async #get(store: KvStore, key: string): Promise<ExitCode> {
    const { consistency } = this.#settings;
    const item = await (this.#run.json ? store.getWithTtl(key, consistency) : store.get(key, consistency));
    if (item === null) return this.#notFound(key);
    if (this.#run.json) this.#run.emitJson("get", jsonItem(item));
    else this.#environment.stdout.write(item.value);
    // Without a newline, the shell's prompt would follow the value on the same line.
    if (!this.#run.json && this.#run.stdout.isTTY) this.#run.stdout.write("\n");
    return 0;
  }

  async #list(store: KvStore, prefix: string): Promise<ExitCode> {
    const { consistency } = this.#settings;
    let count = 0;
    let after: string | null = "";
    while (after !== null && !this.#run.stdout.isBroken) {
      const { lines, next } = await this.#page(store, { prefix, after, consistency });
      for (const line of lines) line();
      count += lines.length;
      after = next;
    }
    this.#run.emitJson("list", { prefix, count });
    return 0;
  }

  /** Fetches one page. Values are requested only with `--json`. */
  async #page(store: KvStore, page: KvPageOptions): Promise<{ lines: (() => void)[]; next: string | null }> {
    if (this.#run.json) {
      const { items, next } = await store.listWithTtl(page);
      return { lines: items.map((item) => () => this.#run.emitJson("item", listedItem(item))), next };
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

  #written(type: "put" | "cas", key: string, revision: number): ExitCode {
    this.#run.emitJson(type, { key, revision });
    this.#run.print(this.#run.translate("kv.revision", { revision }));
    return 0;
  }

  #notFound(key: string): ExitCode {
    this.#run.emitJson("notFound", { key });
    this.#run.printError(this.#notFoundText(key));
    return 3;
  }

  #notFoundText(key: string): string {
    return this.#run.translate("kv.notFound", { key: printable(key) });
  }
}
