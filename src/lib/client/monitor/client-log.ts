/**
 * Writes a client's log lines to the application's logger. A logger that throws does no harm, and no
 * message can flood the log. The logger never gets an error itself, whose fields may hold secrets.
 */
import { invalidOption } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { errorCopy } from "../../platform/error-copy.ts";
import type { Logger } from "../../platform/log.ts";
import { errorText } from "./log-text.ts";

const LEVELS = ["debug", "info", "warn", "error"] as const;

/** Each message is written at most this often in a period. */
const LINES_MAX = 10;
const PERIOD_MS = 60_000;

/** @throws GraftError INVALID_OPTION */
export function checkedLogger(logger: Logger | undefined): Logger | undefined {
  if (logger === undefined || LEVELS.every((level) => typeof logger?.[level] === "function")) return logger;
  throw invalidOption("logger", logger, `an object with the methods ${LEVELS.join(", ")}, such as a pino logger`);
}

type LineValues = Readonly<Record<string, unknown>>;

interface Period {
  readonly endMs: number;
  lines: number;
}

export class ClientLog {
  readonly #logger: Logger;
  readonly #cluster: string;
  readonly #clock: Clock;
  readonly #periods = new Map<string, Period>();

  constructor(logger: Logger, cluster: string, clock: Clock) {
    this.#logger = logger;
    this.#cluster = cluster;
    this.#clock = clock;
  }

  /** `message` must be a constant. The first line after some were left out gives their number as `suppressed`. */
  write(level: keyof Logger, values: object, message: string): void {
    const nowMs = this.#clock.nowMs();
    let period = this.#periods.get(message);
    let suppressed = 0;
    if (period === undefined || nowMs >= period.endMs) {
      suppressed = (period?.lines ?? 0) - LINES_MAX;
      period = { endMs: nowMs + PERIOD_MS, lines: 0 };
      this.#periods.set(message, period);
    }
    if (++period.lines > LINES_MAX) return;
    try {
      this.#print(level, { cluster: this.#cluster, ...values, ...(suppressed > 0 ? { suppressed } : {}) }, message);
    } catch {
      // There is nowhere to report this, and the caller may be in the middle of giving up a lease.
    }
  }

  /** `JSON.stringify` leaves out an error's message, so `reason` repeats it. */
  #print(level: keyof Logger, values: LineValues, message: string): void {
    const { err } = values;
    if (err === undefined) return this.#logger[level](values, message);
    this.#logger[level]({ ...values, err: errorCopy(err), reason: errorText(err) }, message);
  }
}
