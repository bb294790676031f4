/**
 * The entry point of the watchdog process of `graft lock` and `graft elect`, and of its second thread. It writes
 * nothing, because its streams are the program's.
 */
import { parentPort } from "node:worker_threads";
import { hasLiveProcess } from "../commands/lock/processes.ts";
import { serveSpawner, startSpawner } from "../commands/lock/spawner.ts";
import {
  FORWARDED_SIGNALS,
  readClocks,
  signalGroup,
  Watchdog,
  type WatchdogRequest,
} from "../commands/lock/watchdog.ts";

async function runWatchdog(): Promise<void> {
  // A service manager may send its signal to every process of the service. The watchdog must outlive the program.
  for (const signal of FORWARDED_SIGNALS) process.on(signal, () => undefined);
  const spawn = await startSpawner(new URL(import.meta.url));
  // `graft` may have died in the meantime.
  if (!process.connected) process.exit(0);
  let timer: NodeJS.Timeout | undefined;
  const watchdog: Watchdog = new Watchdog({
    now: readClocks,
    signalGroup,
    hasLiveProcess,
    spawn,
    wakeAfter(afterMs) {
      clearTimeout(timer);
      // Deadlines that have already arrived are read first.
      timer = setTimeout(() => setImmediate(() => watchdog.check()), afterMs);
    },
    report(report) {
      // With a callback, a closed channel is no error.
      process.send?.(report, () => report.type === "ended" && process.exit(0));
    },
  });
  // Node keeps the messages that arrive before there is a listener.
  process.on("message", (request: WatchdogRequest) => watchdog.handle(request));
  process.on("disconnect", () => watchdog.orphaned());
}

if (parentPort === null) await runWatchdog();
else serveSpawner(parentPort);
