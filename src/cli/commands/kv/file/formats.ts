/**
 * Turns one JSON object into a key and its value. The fields decide the format, and a field that the
 * format lacks is refused.
 *
 *     graft-ts   {"key": "a", "value": "1", "ttlMs": 5000}, or with "valueBase64"     graft kv list --json
 *     etcd       {"key": "YQ==", "mod_revision": 2, "value": "MQ==", ...}             etcdctl get -w json
 *     Consul     {"key": "a", "flags": 0, "value": "MQ=="}                            consul kv export
 *
 * - A key with `"ephemeral": true` is left out, unless `--leased keep` is given.
 * - Revisions, versions and Consul's flags, namespaces and partitions are not imported.
 * - A file for Consul without `flags` looks like one of graft-ts, so its values are imported as text, with a warning if
 *   they look like base64. `jq 'map(.flags //= 0)'` adds the field.
 * - etcd does not export when a lease ends, so a key with a lease needs `ttlMs` or `--leased`. An export that etcd has
 *   cut at a limit, or that has no values, needs `--partial`.
 * - A file may be gzipped, and have any line endings. It is in UTF-8, or in UTF-16 with a byte order mark. It may also
 *   hold indented objects or an array, as `jq` writes them.
 */
import { isUtf8 } from "node:buffer";
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from "../../../../lib/store/keys/format.ts";
import { KEY_TTL_MS_MAX } from "../../../../lib/store/limits.ts";
import { kvText } from "../arguments.ts";
import { ImportFileError, shown } from "./file-error.ts";
import type { JsonObject } from "./json-objects.ts";

export type Format = "graft" | "etcd" | "consul";

export interface ImportEntry {
  readonly key: string;
  readonly value: Buffer;
  readonly ttlMs: number | null;
}

const FIELDS: Readonly<Record<Format, readonly string[]>> = {
  graft: ["key", "value", "valueBase64", "ttlMs", "ephemeral", "type", "revision", "at"],
  etcd: ["key", "value", "ttlMs", "create_revision", "mod_revision", "version", "lease"],
  consul: ["key", "value", "ttlMs", "flags", "namespace", "partition"],
};

export function formatOf({ fields, isInKvs }: JsonObject): Format {
  if (isInKvs || "create_revision" in fields || "mod_revision" in fields) return "etcd";
  return "flags" in fields ? "consul" : "graft";
}

/** @throws ImportFileError */
export function refuseUnknownFields({ fields, line }: JsonObject, known: readonly string[]): void {
  const field = Object.keys(fields).find((name) => !known.includes(name));
  if (field !== undefined)
    throw new ImportFileError(line, kvText("unknownField", { field: shown(field), known: known.join(", ") }));
}

/** @throws ImportFileError */
export function importEntryOf(object: JsonObject, format: Format): ImportEntry {
  refuseUnknownFields(object, FIELDS[format]);
  const key = keyOf(object, format);
  const value = valueIn(object, format);
  const { fields, line } = object;
  if (value === null)
    throw new ImportFileError(line, kvText(format === "graft" ? "badValue" : "badBase64Value", { key: shown(key) }));
  if (value.length > VALUE_BYTES_MAX)
    throw new ImportFileError(
      line,
      kvText("largeValue", { key: shown(key), bytes: value.length, bytesMax: VALUE_BYTES_MAX }),
    );
  const { ttlMs = null, ephemeral } = fields;
  if (typeof (ephemeral ?? false) !== "boolean")
    throw new ImportFileError(
      line,
      kvText("badEphemeral", { key: shown(key), value: shown(JSON.stringify(ephemeral)) }),
    );
  if (ttlMs === null || isTtl(ttlMs)) return { key, value, ttlMs };
  throw new ImportFileError(
    line,
    kvText("badTtl", { key: shown(key), ttlMs: shown(JSON.stringify(ttlMs)), msMax: KEY_TTL_MS_MAX }),
  );
}

const isTtl = (ttlMs: unknown): ttlMs is number =>
  Number.isInteger(ttlMs) && Number(ttlMs) >= 1 && Number(ttlMs) <= KEY_TTL_MS_MAX;

function keyOf({ fields, line }: JsonObject, format: Format): string {
  const key = format === "etcd" ? textInBase64(fields.key) : fields.key;
  if (isText(key) && key !== "" && Buffer.byteLength(key) <= KEY_BYTES_MAX) return key;
  throw new ImportFileError(line, kvText(format === "etcd" ? "badEtcdKey" : "badKey", { bytesMax: KEY_BYTES_MAX }));
}

function valueIn({ fields: { value, valueBase64 } }: JsonObject, format: Format): Buffer | null {
  // etcd leaves out an empty value.
  if (format !== "graft") return base64Bytes(format === "etcd" && value === undefined ? "" : value);
  if (valueBase64 === undefined) return isText(value) ? Buffer.from(value) : null;
  return value === undefined ? base64Bytes(valueBase64) : null;
}

/** A lone surrogate has no form in UTF-8, so it would be stored as another character. */
const isText = (value: unknown): value is string => typeof value === "string" && !/\p{Surrogate}/u.test(value);

/** Node skips characters that are not base64, so the bytes are encoded again and compared. */
function base64Bytes(value: unknown): Buffer | null {
  if (typeof value !== "string") return null;
  const bytes = Buffer.from(value, "base64");
  if (bytes.toString("base64") === value) return bytes;
  return [bytes.toString("base64"), bytes.toString("base64url")].includes(value.replace(/\s/g, "")) ? bytes : null;
}

function textInBase64(value: unknown): string | null {
  const bytes = base64Bytes(value);
  return bytes !== null && isUtf8(bytes) ? bytes.toString() : null;
}

/** Whether an object may be etcd's, from which `jq '{key, value}'` has removed the fields that say so. */
export function looksEncoded({ fields: { type, key, value } }: JsonObject): boolean {
  const isPadded = typeof key === "string" && key.length % 4 === 0;
  return type === undefined && isPadded && /^\P{C}+$/u.test(textInBase64(key) ?? "") && base64Bytes(value) !== null;
}

/**
 * How likely the value of an object without `flags` is Consul's base64. Many words, such as
 * "fast", are valid base64 too.
 */
export function base64Likelihood(value: unknown): "impossible" | "possible" | "likely" {
  if (base64Bytes(value) === null) return "impossible";
  return String(value).endsWith("=") || /^[\P{C}\s]+$/u.test(textInBase64(value) ?? "") ? "likely" : "possible";
}
