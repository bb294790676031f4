/**
 * `graft kv import`: streams a file twice, first to check all of it and then to write its keys.
 *
 * The writes are not one transaction. If the cluster fails or the user stops the command, the command says how many
 * keys were written, and running it again completes the import.
 */
import { limitExceeded } from "../../../lib/limit-errors.ts";
import type { Input } from "../../../lib/platform/input.ts";
import { byteStringOf } from "../../../lib/store/keys/bytes.ts";
import { storedBytes } from "../../../lib/store/keys/state-machine.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import { type ImportRequest, kvText } from "./arguments.ts";
import type { KvCommandEnvironment, KvConnection, KvStore } from "./environment.ts";
import { FilePass } from "./file/file-pass.ts";
import type { ImportEntry } from "./file/formats.ts";
import { BadFile, openImport, readImportEntries, reportBadFile } from "./file/read.ts";

/** The calls of one batch are in flight together, and each must end within `--timeout`. */
const BATCH_KEYS = 256;
const BATCH_BYTES = 2 ** 20;

/** What the first pass has found. `bytes` counts as the store's quota does. */
interface Totals {
  keys: number;
  bytes: number;
  skipped: number;
}

const sizeOf = ({ key, value }: { readonly key: string; readonly value: Uint8Array }): number =>
  storedBytes(byteStringOf(key), value);

export class KvImport {
  readonly #run: CommandRun;
  readonly #environment: KvCommandEnvironment;
  readonly #request: ImportRequest;
  readonly #namespace: string;
  readonly #progress: ProgressBar;
  #hasWritten = false;

  constructor(run: CommandRun, environment: KvCommandEnvironment, request: ImportRequest, namespace: string) {
    this.#run = run;
    this.#environment = environment;
    this.#request = request;
    this.#namespace = namespace;
    this.#progress = new ProgressBar(run.stderr, environment.nowMs);
  }

  /** `connected` is called only for a file that has passed the check. */
  async perform(
    connected: (use: (connection: KvConnection) => Promise<ExitCode>) => Promise<ExitCode>,
  ): Promise<ExitCode> {
    const { file } = this.#request;
    let input: Input | undefined;
    try {
      const opened = await openImport(this.#environment.sourceOf(file));
      input = opened;
      const totals = await this.#check(opened);
      return await connected(async (connection) => {
        await this.#checkSpace(connection, opened, totals);
        return this.#write(connection.client, opened, totals);
      });
    } catch (error) {
      this.#progress.clear();
      if (!(error instanceof BadFile)) throw error;
      reportBadFile(this.#run, file, error.cause);
      // Exit code 2 promises that nothing was changed.
      return this.#hasWritten ? 1 : 2;
    } finally {
      await input?.close();
    }
  }

  async #check(input: Input): Promise<Totals> {
    const pass = new FilePass(this.#request);
    const totals = { keys: 0, bytes: 0 };
    for await (const entries of readImportEntries(input, pass)) {
      this.#progress.show(kvText("checking")(this.#run.language), input.bytesRead, input.size);
      for (const entry of entries) {
        totals.keys += 1;
        totals.bytes += sizeOf(entry);
      }
    }
    this.#progress.clear();
    for (const warning of pass.warnings) this.#run.printError(warning(this.#run.language));
    return { ...totals, skipped: pass.skipped };
  }

  /** Reads the file again, and shows how much of it the caller has handled. */
  async *#batches(input: Input, totals: Totals, label: "measuring" | "progress"): AsyncGenerator<ImportEntry[]> {
    let batch: ImportEntry[] = [];
    let bytes = 0;
    let doneBytes = 0;
    const show = (): void => this.#progress.show(kvText(label)(this.#run.language), doneBytes, totals.bytes);
    show();
    for await (const entries of readImportEntries(input, new FilePass(this.#request)))
      for (const entry of entries) {
        bytes += sizeOf(entry);
        if (batch.push(entry) < BATCH_KEYS && bytes < BATCH_BYTES) continue;
        yield batch;
        batch = [];
        doneBytes = doneBytes + bytes;
        bytes = 0;
        show();
      }
    yield batch;
  }

  /** @throws GraftError LIMIT_EXCEEDED if the store would exceed its limit */
  async #checkSpace({ client, space }: KvConnection, input: Input, totals: Totals): Promise<void> {
    const limits = await space();
    if (limits.storeBytes === 0) return;
    const allowed = Math.max(limits.storeBytes, limits.usedBytes);
    let needed = limits.usedBytes + totals.bytes;
    if (needed <= allowed) return;
    // Keys that are replaced free their space. They are read only if that can make the file fit.
    if (totals.bytes > allowed) throw limitExceeded("storeBytes", totals.bytes, limits.storeBytes, this.#namespace);
    for await (const batch of this.#batches(input, totals, "measuring")) {
      for (const old of await Promise.all(batch.map(({ key }) => client.get(key, "linearizable"))))
        needed -= old === null ? 0 : sizeOf(old);
      if (needed <= allowed) return;
    }
    throw limitExceeded("storeBytes", needed, limits.storeBytes, this.#namespace);
  }

  async #write(client: KvStore, input: Input, totals: Totals): Promise<ExitCode> {
    const run = this.#run;
    const { keys: total, skipped } = totals;
    let count = 0;
    let isStopped = false;
    const stops = new StopSignals(this.#environment, () => {
      isStopped = true;
    });
    try {
      for await (const batch of this.#batches(input, totals, "progress")) {
        if (isStopped) break;
        this.#hasWritten = true;
        const results = await Promise.allSettled(
          batch.map(({ key, value, ttlMs }) => client.put(key, value, ttlMs === null ? undefined : { ttlMs })),
        );
        count += results.filter(({ status }) => status === "fulfilled").length;
        for (const result of results) if (result.status === "rejected") throw result.reason;
      }
    } finally {
      stops.close();
      this.#progress.clear();
      run.emitJson("import", { count, total, ...(skipped > 0 && { skipped }) });
      if (count < total) run.printError(kvText("incomplete", { count, total })(run.language));
    }
    if (count < total) return 130;
    run.print(kvText("imported", { count })(run.language));
    return 0;
  }
}
