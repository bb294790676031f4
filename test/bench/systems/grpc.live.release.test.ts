/** The benchmark's gRPC client for etcd, tested against Node's HTTP/2 server. */
import { once } from "node:events";
import { createServer, type Http2Server, type ServerHttp2Stream } from "node:http2";
import { afterEach, describe, expect, test } from "vitest";
import { framed, GrpcConnection } from "../../../bench/systems/peers/grpc.ts";

let server: Http2Server | null = null;
let client: GrpcConnection | null = null;

afterEach(async () => {
  client?.close();
  if (server !== null) await new Promise((resolve) => server?.close(resolve));
});

type OnCall = (stream: ServerHttp2Stream, path: string, request: Buffer) => void;

async function connected(onCall: OnCall): Promise<GrpcConnection> {
  const listening = createServer();
  server = listening;
  listening.on("stream", async (stream, headers) => {
    stream.on("error", () => {}); // A call that a test resets emits an error.
    const chunks: Buffer[] = [];
    for await (const chunk of stream) chunks.push(chunk);
    onCall(stream, String(headers[":path"]), Buffer.concat(chunks));
  });
  listening.listen(0, "127.0.0.1");
  await once(listening, "listening");
  const address = listening.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  client = new GrpcConnection(`http://127.0.0.1:${port}`);
  return client;
}

/** Sends a gRPC response: the headers, one message and the trailers. */
function answer(stream: ServerHttp2Stream, message: Buffer): void {
  stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
  stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
  stream.end(framed(message));
}

const called = (connection: GrpcConnection, message: Buffer): Promise<string> =>
  connection.call("/a.B/C", message).then((reply) => reply.toString("latin1"));

describe("a unary call", () => {
  test("sends its path and message, and receives the response", async () => {
    const connection = await connected((stream, path, request) =>
      answer(stream, Buffer.from(`${path} ${request.subarray(5)}`)),
    );
    expect(await called(connection, Buffer.from("ping"))).toBe("/a.B/C ping");
  });

  test("gets its own response when many concurrent calls are answered out of order", async () => {
    const open: (() => void)[] = [];
    const connection = await connected((stream, _path, request) => {
      open.push(() => answer(stream, Buffer.from(request.subarray(5))));
      if (open.length === 50) for (const each of open.reverse()) each();
    });
    const requested = Array.from({ length: 50 }, (_, place) => `call ${place}`);
    expect(await Promise.all(requested.map((text) => called(connection, Buffer.from(text))))).toEqual(requested);
  });

  test("completes when many concurrent calls exceed the server's window", async () => {
    const connection = await connected((stream, _path, request) => answer(stream, Buffer.from(`${request.length}`)));
    const calls = Array.from({ length: 40 }, () => called(connection, Buffer.alloc(30_000)));
    expect(new Set(await Promise.all(calls))).toEqual(new Set(["30005"]));
  });

  test("receives a response that spans many frames", async () => {
    const connection = await connected((stream) => answer(stream, Buffer.alloc(200_000, "x")));
    expect(await called(connection, Buffer.from("all"))).toBe("x".repeat(200_000));
  });

  test("fails if the response has only trailers with an error status", async () => {
    const connection = await connected((stream) =>
      stream.respond({ ":status": 200, "grpc-status": "14" }, { endStream: true }),
    );
    await expect(called(connection, Buffer.from("x"))).rejects.toThrow("/a.B/C has failed");
  });

  test("fails if its stream is reset", async () => {
    const connection = await connected((stream) => stream.close(2));
    await expect(called(connection, Buffer.from("x"))).rejects.toThrow();
  });

  test("fails if the connection ends, and so does the next call", async () => {
    const connection = await connected((stream) => stream.session?.destroy());
    await expect(called(connection, Buffer.from("x"))).rejects.toThrow();
    await expect(called(connection, Buffer.from("x"))).rejects.toThrow();
  });
});
