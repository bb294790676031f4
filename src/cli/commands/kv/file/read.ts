/** Reads the files of `graft kv`, and reports one that is wrong. */
import { tmpdir } from "node:os";
import { translatorFor } from "../../../../i18n/messages.ts";
import { printable } from "../../../../i18n/text-width.ts";
import { reasonOf } from "../../../../lib/errors.ts";
import { ChunkReader } from "../../../../lib/platform/chunk-reader.ts";
import { Input, type InputSource } from "../../../../lib/platform/input.ts";
import { VALUE_BYTES_MAX } from "../../../../lib/store/keys/format.ts";
import type { CommandRun } from "../../../framework/define-command.ts";
import { kvText } from "../arguments.ts";
import { ImportFileError } from "./file-error.ts";
import type { FilePass } from "./file-pass.ts";
import type { ImportEntry } from "./formats.ts";

/**
 * Returns the bytes of a value as they are, even if they are gzipped. Reports a file that cannot be used,
 * and returns null for it.
 */
export async function readValue(run: CommandRun, file: string, source: InputSource): Promise<Uint8Array | null> {
  let input: Input | undefined;
  try {
    input = await Input.open(source);
    const value = await new ChunkReader(input.rawChunks()).read(VALUE_BYTES_MAX + 1);
    if (value.length <= VALUE_BYTES_MAX) return value;
    const message = kvText("largeValueFile", { file: printable(file), bytesMax: VALUE_BYTES_MAX });
    run.fail("TOO_LARGE", message, { file, bytes: input.size ?? input.bytesRead, allowedBytes: VALUE_BYTES_MAX });
  } catch (error) {
    reportBadFile(run, file, error);
  } finally {
    await input?.close();
  }
  return null;
}

/** Marks an error as one of the import file, as opposed to one of the cluster. */
export class BadFile extends Error {}

export const openImport = (source: InputSource): Promise<Input> =>
  Input.open(source, { spoolFolder: tmpdir() }).catch((cause: unknown) => {
    throw new BadFile(reasonOf(cause), { cause });
  });

/** @throws BadFile */
export async function* readImportEntries(input: Input, pass: FilePass): AsyncGenerator<ImportEntry[]> {
  try {
    yield* pass.entries(input.chunks());
  } catch (cause) {
    throw new BadFile(reasonOf(cause), { cause });
  }
}

export function reportBadFile(run: CommandRun, file: string, error: unknown): void {
  if (error instanceof ImportFileError)
    return run.fail("INVALID_FILE", error.describe(file), { file, line: error.line });
  const values = { file: printable(file), reason: printable(reasonOf(error)) };
  run.fail("FILE_UNREADABLE", (language) => translatorFor(language)("kv.fileUnreadable", values), values);
}
