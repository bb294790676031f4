/**
 * Loads the cluster keys from a file. The file has one hex key per line. Blank lines and text after a `#` are ignored.
 *
 * A node starts only if the file is valid. If the file changes while the node runs, valid content is used within a
 * second. Invalid content is logged, and the old keys stay in use. Keys never appear in a log or an error.
 *
 * A failed read is repeated at each poll, because its cause may be temporary, such as a lack of descriptors.
 *
 * The file is polled when the keys are requested, at most once a second, so there is no watcher to close.
 */
import { statSync } from "node:fs";
import { type GraftError, invalidOption, reasonOf } from "../../errors.ts";
import type { TransportLog } from "../../nats/log.ts";
import type { Clock } from "../../platform/clock.ts";
import { readSecretFile } from "../../platform/secret-file.ts";
import type { KeySource } from "../../wire/signature.ts";

const POLL_INTERVAL_MS = 1000;
/** This is the size of a SHA-256 digest. Longer keys are accepted. */
const KEY_BYTES_MIN = 32;
/** A frame with a wrong signature costs one HMAC for each key. */
const KEYS_MAX = 4;
const ALLOWED = `1 to ${KEYS_MAX} lines of at least ${KEY_BYTES_MIN * 2} hex digits, as openssl rand -hex ${KEY_BYTES_MIN} prints`;

/** @throws GraftError INVALID_OPTION, which names the file and the line. */
export function openClusterKeys(file: string, clock: Clock, log: TransportLog): KeySource {
  let seen = stampOf(file);
  let keys = readKeys(file);
  let hasFailed = false;
  let polledAtMs = clock.nowMs();
  return () => {
    const nowMs = clock.nowMs();
    if (nowMs - polledAtMs < POLL_INTERVAL_MS) return keys;
    polledAtMs = nowMs;
    const stamp = stampOf(file);
    const hasChanged = stamp !== seen;
    if (!hasChanged && !hasFailed) return keys;
    seen = stamp;
    try {
      keys = readKeys(file);
      hasFailed = false;
      log("the cluster's keys were read anew", { file, keys: keys.length });
    } catch (error) {
      hasFailed = true;
      if (!hasChanged) return keys;
      log("the cluster's keys could not be reloaded, so the previous keys stay in use", {
        file,
        reason: reasonOf(error),
      });
    }
    return keys;
  };
}

/**
 * Returns "" if the file cannot be examined, for example while it is being replaced. Reading the file then reports the
 * reason.
 */
function stampOf(file: string): string {
  try {
    const { ino, size, mtimeMs } = statSync(file);
    return `${ino} ${size} ${mtimeMs}`;
  } catch {
    return "";
  }
}

function readKeys(file: string): readonly Uint8Array[] {
  const lines = readSecretFile("clusterKeyFile", file).split("\n");
  const keys = lines.flatMap((line, place) => {
    const [hex = ""] = line.split("#", 1);
    return hex.trim() === "" ? [] : [keyOf(hex.trim(), `${file}, line ${place + 1}`)];
  });
  if (keys.length === 0 || keys.length > KEYS_MAX) throw invalid(`${file} with ${keys.length} keys`);
  return keys;
}

function keyOf(hex: string, place: string): Uint8Array {
  if (!/^([0-9a-f]{2})+$/i.test(hex) || hex.length < KEY_BYTES_MIN * 2) throw invalid(place);
  return Buffer.from(hex, "hex");
}

const invalid = (value: string): GraftError => invalidOption("clusterKeyFile", value, ALLOWED);
