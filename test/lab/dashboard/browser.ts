/** Debian's Chromium, spoken to through a pipe: enough to open a page, look at it and press what is there. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";

/** null: there is none on PATH. */
export function findChromium(): string | null {
  try {
    return execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
  } catch {
    return null;
  }
}

interface Answer {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly entry?: { readonly text?: string } };
  readonly result?: Record<string, never>;
  readonly error?: { readonly message: string };
}

export class Browser {
  readonly #folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  readonly #process: ChildProcess;
  readonly #to: Writable;
  readonly #waiting = new Map<number, (answer: Answer) => void>();
  #sessionId: string | undefined;
  #lastId = 0;
  /** What the page has complained of. */
  readonly complaints: string[] = [];

  constructor(executable: string) {
    const args = [
      "--headless=new",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-dev-shm-usage",
      "--window-size=1300,850",
    ];
    const own = ["--remote-debugging-pipe", `--user-data-dir=${this.#folder}`];
    // Of a group of its own, so that all its processes can be ended: the others would go on writing to the folder.
    const stdio = ["ignore", "ignore", "ignore", "pipe", "pipe"] as const;
    this.#process = spawn(executable, [...args, ...own], { stdio: [...stdio], detached: true });
    const [, , , to, from] = this.#process.stdio as unknown as [null, null, null, Writable, Readable];
    this.#to = to;
    let rest = "";
    from.setEncoding("utf8").on("data", (text: string) => {
      const messages = (rest + text).split("\0");
      rest = messages.pop() ?? "";
      for (const message of messages) this.#handle(JSON.parse(message));
    });
  }

  async open(url: string): Promise<void> {
    const { targetId } = await this.#request("Target.createTarget", { url: "about:blank" });
    const { sessionId } = await this.#request("Target.attachToTarget", { targetId, flatten: true });
    this.#sessionId = sessionId;
    await this.#request("Log.enable");
    await this.#request("Page.navigate", { url });
  }

  /** What `expression` comes to, in the page. */
  async evaluate(expression: string): Promise<unknown> {
    const { result } = await this.#request("Runtime.evaluate", { expression, returnByValue: true, awaitPromise: true });
    return (result as { readonly value?: unknown } | undefined)?.value;
  }

  async close(): Promise<void> {
    const ended = new Promise((resolve) => this.#process.once("exit", resolve));
    if (this.#process.pid !== undefined) process.kill(-this.#process.pid, "SIGKILL");
    await ended;
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 10 });
  }

  #handle(answer: Answer): void {
    if (answer.method === "Log.entryAdded") this.complaints.push(answer.params?.entry?.text ?? "?");
    if (answer.id === undefined) return;
    this.#waiting.get(answer.id)?.(answer);
    this.#waiting.delete(answer.id);
  }

  #request(method: string, params: object = {}): Promise<Record<string, never>> {
    this.#lastId += 1;
    const id = this.#lastId;
    const message = { id, method, params, ...(this.#sessionId === undefined ? {} : { sessionId: this.#sessionId }) };
    this.#to.write(`${JSON.stringify(message)}\0`);
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, ({ result, error }) =>
        result === undefined ? reject(new Error(error?.message)) : resolve(result),
      );
    });
  }
}
