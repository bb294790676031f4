/**
 * Follows whether the shell runs this process in the foreground of its terminal. The kernel stops a background job
 * that reads the terminal or changes its mode, and a job that redraws the screen there would overwrite the shell.
 */
import type { JobEnvironment } from "../environment.ts";

/** `fg` sends no signal to a job that is running, so a background job has to ask. */
const FOREGROUND_POLL_MS = 250;

export class JobControl {
  readonly #environment: JobEnvironment;
  readonly #listeners = new Set<(isInForeground: boolean) => void>();
  readonly #releases: (() => void)[];
  #isInForeground = true;
  #stopPolling = (): void => {};

  constructor(environment: JobEnvironment) {
    this.#environment = environment;
    this.#releases = [
      environment.onSignal("SIGTSTP", () => this.suspend()),
      environment.onSignal("SIGCONT", () => this.#check()),
    ];
    this.#check();
  }

  get isInForeground(): boolean {
    return this.#isInForeground;
  }

  /** The returned function removes the listener. */
  onChange(listener: (isInForeground: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Lets the listeners give up the terminal while they still may, and then suspends the process. */
  suspend(): void {
    this.#set(false);
    this.#environment.suspend();
  }

  close(): void {
    this.#stopPolling();
    this.#listeners.clear();
    for (const release of this.#releases.splice(0)) release();
  }

  #check(): void {
    this.#set(!this.#environment.isInBackground());
  }

  #set(isInForeground: boolean): void {
    if (isInForeground === this.#isInForeground) return;
    this.#isInForeground = isInForeground;
    this.#stopPolling();
    if (!isInForeground) this.#stopPolling = this.#environment.timers.every(FOREGROUND_POLL_MS, () => this.#check());
    for (const listener of [...this.#listeners]) listener(isInForeground);
  }
}
