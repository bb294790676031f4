/** The error for a file or folder that `graft nats-config` cannot use. */
import type { NatsConfigMessage } from "./text.ts";

export class ConfigFileError extends Error {
  /** The flag that has led to `path`. */
  readonly option: "keys" | "from";
  readonly path: string;
  readonly describe: NatsConfigMessage;

  constructor(option: "keys" | "from", path: string, describe: NatsConfigMessage) {
    super(describe("en"));
    this.option = option;
    this.path = path;
    this.describe = describe;
  }
}
