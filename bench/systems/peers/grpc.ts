/**
 * Makes unary gRPC calls for etcd's Lock service, over one connection of `node:http2`, on which `etcd3` runs too.
 *
 *     a message = compressed u8 = 0 | length u32 | protobuf
 */
import { type ClientHttp2Session, connect } from "node:http2";

const PREFIX_BYTES = 5;

export class GrpcConnection {
  readonly #session: ClientHttp2Session;

  constructor(url: string) {
    // An error of the connection also fails each pending call.
    this.#session = connect(url).on("error", () => undefined);
  }

  /** A call succeeds when its stream ends with one complete message. A failed unary call carries none. */
  call(path: string, message: Uint8Array): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      this.#session
        .request({ ":method": "POST", ":path": path, "content-type": "application/grpc", te: "trailers" })
        .on("data", (chunk: Buffer) => chunks.push(chunk))
        .on("error", reject)
        .on("close", () => {
          const reply = Buffer.concat(chunks);
          const isWhole = reply.length >= PREFIX_BYTES && reply.readUInt32BE(1) === reply.length - PREFIX_BYTES;
          if (isWhole) resolve(reply.subarray(PREFIX_BYTES));
          else reject(new Error(`The gRPC call ${path} has failed.`));
        })
        .end(framed(message));
    });
  }

  close(): void {
    this.#session.destroy();
  }
}

/** Adds gRPC's length prefix to a message. */
export function framed(message: Uint8Array): Buffer {
  const bytes = Buffer.alloc(PREFIX_BYTES + message.length);
  bytes.writeUInt32BE(message.length, 1);
  bytes.set(message, PREFIX_BYTES);
  return bytes;
}
