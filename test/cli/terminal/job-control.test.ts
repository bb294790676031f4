/** `graft cluster` on a terminal, while a shell moves it between the foreground and the background. */
import { expect, test } from "vitest";
import { runClusterCommand } from "../commands.ts";
import { FakeEnvironment } from "../fake-environment.ts";

async function start(isInBackground: boolean) {
  const fake = new FakeEnvironment({ terminal: { columns: 100, rows: 30 }, keyboard: true, env: { NO_COLOR: "1" } });
  fake.isInBackground = isInBackground;
  const ended = runClusterCommand(fake.environment);
  await fake.advance(1000);
  return { fake, ended };
}

test("as a background job, graft cluster prints plain lines and does not read the keyboard, until fg", async () => {
  const { fake } = await start(true);
  expect([fake.stdin.raw, fake.stdin.readableFlowing]).toEqual([false, null]);
  expect(fake.stdout.text).toContain("n3 started\n");
  expect(fake.stdout.take()).not.toMatch(/[^\n\P{Cc}]/u);
  fake.isInBackground = false;
  await fake.advance(1000);
  expect(fake.stdin.raw).toBe(true);
  expect(fake.stdout.text).toMatch(/NODE +ROLE.*or type help/s);
});

test("after Ctrl-Z and bg, graft cluster stops reading the keyboard and drawing its table, until fg", async () => {
  const { fake } = await start(false);
  fake.signal("SIGTSTP");
  fake.stdout.take();
  fake.isInBackground = true;
  fake.signal("SIGCONT");
  await fake.advance(1000);
  expect([fake.stdin.raw, fake.stdout.text]).toEqual([false, ""]);
  fake.isInBackground = false;
  await fake.advance(1000);
  expect(fake.stdin.raw).toBe(true);
  expect(fake.stdout.text).toMatch(/NODE +ROLE.*or type help/s);
});

test("if graft cluster is brought to the foreground during its shutdown, it exits without opening its prompt", async () => {
  const { fake, ended } = await start(true);
  fake.cluster.close = async () => {
    fake.isInBackground = false;
    fake.signal("SIGCONT");
  };
  fake.signal("SIGTERM");
  expect([await ended, fake.stdin.readableFlowing, fake.timersArmed]).toEqual([0, null, 0]);
});
