/** What the scripts that write fixtures share: they copy data folders, and record the messages on a NATS server. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { connect } from "nats";

export const hexOf = (bytes) => Buffer.from(bytes).toString("hex");

export const copyZipped = (file, target) => writeFileSync(`${target}.gz`, gzipSync(readFileSync(file)));

export function copyFolder(folder, target) {
  mkdirSync(target, { recursive: true });
  for (const file of readdirSync(folder, { withFileTypes: true }))
    if (file.isFile()) copyZipped(join(folder, file.name), join(target, file.name));
}

/** Records every message of the server in `traffic`. */
export async function startTap(servers) {
  const tap = await connect({ servers });
  const traffic = [];
  tap.subscribe(">", {
    callback: (_, { subject, reply, data }) => traffic.push({ subject, reply, hex: hexOf(data) }),
  });
  await tap.flush();

  /** Runs `call`, and returns the last request that it sent to a matching subject, with the response. */
  async function exchange(subjects, call) {
    await call();
    await tap.flush();
    const request = traffic.findLast(({ subject, reply }) => reply && subjects.test(subject));
    const response = traffic.findLast(({ subject }) => subject === request.reply);
    return { request: request.hex, response: response.hex };
  }

  return { tap, traffic, exchange };
}
