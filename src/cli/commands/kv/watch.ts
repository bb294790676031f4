/**
 * `graft kv watch`: prints the keys of a prefix and then their changes, until it is stopped. Once the watch has begun,
 * it waits while the cluster is unreachable, but fails if NATS refuses one of its subjects.
 *
 * The lines begin with `reset`, `put` or `delete` in every language, because scripts read them.
 */
import { isUtf8 } from "node:buffer";
import { printable } from "../../../i18n/text-width.ts";
import type { WatchBatch } from "../../../lib/client/watch/watch.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import type { WatchRequest } from "./arguments.ts";
import type { KvStore, KvStoreItem } from "./environment.ts";
import { jsonItem } from "./items.ts";

export async function watchKeys(
  run: CommandRun,
  environment: StoppableEnvironment,
  store: KvStore,
  { prefix, after, durationMs }: WatchRequest,
): Promise<ExitCode> {
  // A watch would wait for ever for a cluster whose name is mistyped. A read fails after `--timeout`.
  await store.get("-", "linearizable");
  const controller = new AbortController();
  const { signal } = controller;
  const stop = (): void => controller.abort();
  const stops = new StopSignals(environment, stop);
  const cancel = durationMs === null ? null : environment.timers.after(durationMs, stop);
  run.stdout.whenBroken(stop);
  try {
    for await (const batch of store.watch({ prefix, after, signal })) await printBatch(run, prefix, batch, signal);
    if (run.stdout.wasWaitAborted) run.printError(run.translate("output.watchBehind"));
    return 0;
  } finally {
    cancel?.();
    stops.close();
  }
}

/** `signal` ends only the waits for the reader, so a batch is always printed whole. */
async function printBatch(run: CommandRun, prefix: string, batch: WatchBatch, signal: AbortSignal): Promise<void> {
  if (batch.type === "reset") {
    run.emitJson("reset", { prefix, count: batch.entries.length });
    run.print("reset");
    for (const entry of batch.entries) {
      printPut(run, entry);
      await run.stdout.waitForReader(signal);
    }
  } else {
    for (const change of batch.changes) {
      if (change.type === "put") printPut(run, change);
      else {
        const { key, revision, cause } = change;
        run.emitJson("delete", { key, revision, cause });
        run.print(`delete\t${printable(key)}\t${cause}`);
      }
    }
  }
  run.emitJson("cursor", { cursor: batch.cursor });
  await run.stdout.waitForReader(signal);
}

function printPut(run: CommandRun, item: KvStoreItem): void {
  if (run.json) return run.emitJson("put", jsonItem(item));
  const bytes = Buffer.from(item.value);
  run.print(
    `put\t${printable(item.key)}\t${isUtf8(bytes) ? printable(bytes.toString()) : `base64:${bytes.toString("base64")}`}`,
  );
}
