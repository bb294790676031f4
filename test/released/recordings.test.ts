/**
 * A recording of any release still opens and lists its events. Only the version that made it compares its steps. The
 * fixtures must never change.
 */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import { REPLAY_COMMAND } from "../../src/cli/commands/simulate/replay-command.ts";
import { runCommand } from "../../src/cli/framework/command.ts";
import { FlightRecorder } from "../../src/lib/operations/diagnostics/recorder/flight-recorder.ts";
import { decodeRecording, encodeRecording } from "../../src/lib/operations/diagnostics/recorder/recording.ts";
import { VERSION } from "../../src/lib/platform/version.ts";
import { FakeStream } from "../cli/fake-environment.ts";
import { follower } from "../lib/raft/core/unit.ts";
import { fixturesOf } from "./fixture-files.ts";

async function replayed(bytes: Buffer, ...flags: string[]) {
  const stdout = new FakeStream();
  const stderr = new FakeStream();
  const environment = { env: {}, stdout, stderr, nowMs: () => 0, readFile: async () => bytes };
  const exitCode = await runCommand(REPLAY_COMMAND, { ...environment, args: ["--replay", "n1.graft", ...flags] });
  return { exitCode, stdout: stdout.text, stderr: stderr.text };
}

const RECORDINGS = releasesSince("0.15.0").flatMap((release) =>
  ["recording", "removal", "unusable-snapshot"].map((name) => [release, name]),
);

describe.each([["0.1.0", "recording"], ...RECORDINGS])("a recording of release %s (%s)", (release, name) => {
  // Format 1 names no version, and 0.15.0 is the last release that has written it.
  const version = releasesSince("0.16.0").includes(release) ? release : null;
  const bytes = fixturesOf(release).unzipped(`${name}.graft.gz`);
  const { header } = decodeRecording(bytes);

  test.each(["en", "zh"])("lists each of its events with --trace --lang %s", async (language) => {
    const { stdout, stderr } = await replayed(bytes, "--trace", "--lang", language);
    expect(header.steps).toBeGreaterThan(10);
    expect([stdout.match(/^#\d+/gm)?.length, stderr]).toEqual([header.steps, ""]);
    expect(stdout).toContain("appendAck match=");
    expect(stdout).not.toMatch(/undefined|NaN/);
  });

  test("is not compared, and the command names the version that can compare it", async () => {
    expect(await replayed(bytes)).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(`\nnot compared: .* Replay it with graft-ts@${version ?? "0.15.0"}\\.`),
    });
    const { exitCode, stdout } = await replayed(bytes, "--json", "--trace");
    expect([exitCode, JSON.parse(stdout)]).toMatchObject([
      3,
      { verdict: "otherVersion", version, steps: header.steps },
    ]);
  });
});

test("a recording in format 2 opens with its version and its steps", () => {
  const file = new URL("fixtures/recording-format-2.graft.gz", import.meta.url);
  const { header, chunks } = decodeRecording(gunzipSync(readFileSync(file)));
  const steps = chunks.flatMap((chunk) => chunk.steps);
  expect(header).toMatchObject({ version: expect.any(String), cluster: "fixture", steps: steps.length });
  expect(JSON.stringify(steps)).toContain('"type":"appendAck"');
});

test("a new recording names its version, and only that version compares it", async () => {
  const recorder = new FlightRecorder({
    state: follower(),
    cluster: "c",
    bytesMax: 1e6,
    wallMs: () => 0,
    save: async () => "",
  });
  const bytes = Buffer.from(recorder.recording(null));
  const { header } = decodeRecording(bytes);
  expect([header.version, (await replayed(bytes)).exitCode]).toEqual([VERSION, 0]);
  expect(await replayed(encodeRecording({ ...header, version: "9.8.7", chunks: 0 }, []))).toMatchObject({
    exitCode: 3,
    stdout: expect.stringContaining(`version 9.8.7 made this recording, and this is ${VERSION}`),
  });
});
