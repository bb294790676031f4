/** Which signals `graft lock`, `elect` and `schedule` pass on to their program, in virtual time. */
import { expect, test } from "vitest";
import { relaySignals } from "../../../../src/cli/commands/lock/signal-relay.ts";
import { FORWARDED_SIGNALS } from "../../../../src/cli/commands/lock/watchdog.ts";
import { FakeEnvironment } from "../../fake-environment.ts";

function start() {
  const fake = new FakeEnvironment();
  const seen: string[] = [];
  const onSignal = (signal: NodeJS.Signals, listener: () => void) => {
    fake.signals.on(signal, listener);
    return () => fake.signals.off(signal, listener);
  };
  const end = relaySignals(
    { nowMs: () => fake.nowMs, onSignal },
    {
      forward: (signal) => seen.push(`${signal} at ${fake.nowMs}`),
      onIgnoredSuspend: () => seen.push("notice"),
    },
  );
  const send = (signal: NodeJS.Signals, ...times: number[]): void => {
    for (const atMs of times) {
      fake.nowMs = atMs;
      fake.signals.emit(signal);
    }
  };
  return { fake, seen, send, end };
}

test("each Ctrl-C reaches the program once, although npm repeats it", () => {
  const { seen, send } = start();
  send("SIGINT", 0, 20, 800, 820);
  expect(seen).toEqual(["SIGINT at 0", "SIGINT at 800"]);
});

test("a SIGINT that is dropped does not extend the 100 ms in which the next one is dropped", () => {
  const { seen, send } = start();
  send("SIGINT", 0, 60, 99, 100);
  expect(seen).toEqual(["SIGINT at 0", "SIGINT at 100"]);
});

test.each(FORWARDED_SIGNALS.filter((signal) => signal !== "SIGINT"))(
  "%s is passed on each time, and neither hides a SIGINT nor is hidden by one",
  (signal) => {
    const { seen, send } = start();
    send(signal, 0, 1);
    send("SIGINT", 2);
    send(signal, 3);
    expect(seen).toEqual([`${signal} at 0`, `${signal} at 1`, "SIGINT at 2", `${signal} at 3`]);
  },
);

test("Ctrl-Z is reported and not passed on, and no listener is left after the program", () => {
  const { fake, seen, send, end } = start();
  send("SIGTSTP", 0);
  end();
  expect([seen, fake.signals.eventNames()]).toEqual([["notice"], []]);
});
