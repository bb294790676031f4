/** Comlink ships this adapter with types that do not fit Node's ports. */
declare module "comlink/dist/umd/node-adapter.js" {
  import type { MessagePort, Worker } from "node:worker_threads";
  import type { Endpoint } from "comlink";
  export default function nodeEndpoint(port: MessagePort | Worker): Endpoint;
}
