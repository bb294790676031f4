/** A NATS client on a plain socket, which sends exactly the bytes that the test gives it. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";

export const CONNECT =
  'CONNECT {"verbose":false,"pedantic":false,"echo":true,"headers":true,"no_responders":true,"protocol":1}\r\n';

export const connectLine = (options: Readonly<Record<string, unknown>>): string =>
  `CONNECT ${JSON.stringify({ verbose: false, pedantic: false, headers: true, no_responders: true, ...options })}\r\n`;

/**
 * Removes the header Nats-Subject from "no responders" messages (status 503). Only nats-server 2.12 and later send it.
 */
export const withoutSubjectOf503 = (output: string): string =>
  output.replaceAll(
    /HMSG (\S+ \S+) \d+ \d+\r\nNATS\/1\.0 503\r\nNats-Subject: [^\r]*\r\n/g,
    "HMSG $1 16 16\r\nNATS/1.0 503\r\n",
  );

const INFO = /(?<=^|\n)INFO (\{[^\n]*\}) ?\r\n/g;

export class RawClient {
  readonly socket: Socket;
  /**
   * The server's output, with one character for each byte. INFO lines are left out, because they may come at any time.
   */
  output = "";
  info: Readonly<Record<string, unknown>> = {};
  closed = false;
  #changed: (() => void)[] = [];
  /** The start of an incomplete line, which is held back from `output` because it may turn out to be an INFO line. */
  #held = "";
  /** How many characters of `output` the method `news` has already returned. */
  #reported = 0;

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.setEncoding("latin1");
    socket.on("data", (text: string) => {
      this.#take(text);
      this.#wake();
    });
    socket.on("error", () => {});
    socket.on("close", () => {
      this.closed = true;
      this.#wake();
    });
  }

  static async connect(port: number): Promise<RawClient> {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    const client = new RawClient(socket);
    await client.until(() => "server_id" in client.info);
    return client;
  }

  send(text: string): void {
    this.socket.write(Buffer.from(text, "latin1"));
  }

  /** Sends `text` followed by a PING, and returns what the server sends before the PONG. */
  async exchange(text: string): Promise<string> {
    const before = this.output.length;
    const sent = `${text}PING\r\n`;
    const pings = sent.match(/^PING/gm)?.length ?? 0;
    this.send(sent);
    const pongAt = (): number => {
      const pongs = [...this.output.slice(before).matchAll(/^PONG\r\n/gm)];
      return pongs[pings - 1]?.index ?? -1;
    };
    await this.until(() => pongAt() >= 0);
    return this.output.slice(before, before + pongAt());
  }

  /** Returns what the server has sent since the last call of this method, without the PONGs. */
  async news(): Promise<string> {
    await this.exchange("");
    const news = this.output.slice(this.#reported);
    this.#reported = this.output.length;
    return news.replaceAll(/(?<=^|\n)PONG\r\n/g, "");
  }

  /** Waits until `holds` is true for the output. Rejects if the connection ends first. */
  async until(holds: (output: string) => boolean): Promise<void> {
    while (!holds(this.output)) {
      if (this.closed) throw new Error(`closed; output so far: ${JSON.stringify(this.output.slice(-500))}`);
      await this.#change();
    }
  }

  async untilClosed(): Promise<void> {
    while (!this.closed) await this.#change();
  }

  /** Waits for the disconnect event of `other`. This client must have subscribed to such events. */
  async untilDisconnectOf(other: RawClient): Promise<void> {
    await this.until((output) => new RegExp(`"id":${other.info.client_id}[,}]`).test(output));
  }

  /** Closes the connection gracefully, with a FIN. */
  async end(): Promise<void> {
    if (this.closed) return;
    const closed = once(this.socket, "close");
    this.socket.end();
    await closed;
  }

  /** Resets the connection with an RST, like a process that dies with unread bytes. */
  reset(): void {
    this.socket.resetAndDestroy();
  }

  #take(text: string): void {
    const all = this.#held + text;
    const infos = [...all.matchAll(INFO)];
    for (const [, json = ""] of infos) this.info = { ...this.info, ...JSON.parse(json) };
    const rest = infos.length > 0 ? all.replaceAll(INFO, "") : all;
    const cut = /(?<=^|\n)I(N(F(O( [^\n]*)?)?)?)?$/.exec(rest);
    this.#held = cut?.[0] ?? "";
    this.output += rest.slice(0, rest.length - this.#held.length);
  }

  #change(): Promise<void> {
    return new Promise((resolve) => this.#changed.push(resolve));
  }

  #wake(): void {
    const waiting = this.#changed;
    this.#changed = [];
    for (const resolve of waiting) resolve();
  }
}
