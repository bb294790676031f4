/** How often the storage checks that its folder is still there. */
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { poolIo } from "../../src/lib/storage/io-pool.ts";
import { DiskFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { scratchFolder } from "../lib/storage/scratch.ts";
import { useFakeHostTime } from "../support/fake-timers.ts";

test("the storage checks for a deleted data folder once a second while idle, and within 250 ms of a write", async () => {
  let checks = 0;
  const fileSystem = new DiskFileSystem(async (name, ...args) => {
    if (name !== "statAll") return poolIo(name, ...args);
    checks += 1;
    return args[0].map(() => "EACCES");
  });
  const folder = scratchFolder();
  const lock = await fileSystem.lock(folder);
  const file = await fileSystem.open(join(folder, "file"), "create");
  useFakeHostTime();
  onTestFinished(async () => {
    await Promise.all([file.close(), lock.release()]);
  });
  checks = 0;
  lock.watch(() => true, expect.unreachable);
  await vi.advanceTimersByTimeAsync(2250);
  expect(checks).toBe(3);
  await file.write(Uint8Array.of(1), 0);
  await vi.advanceTimersByTimeAsync(250);
  expect(checks).toBe(4);
});
