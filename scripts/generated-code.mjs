// Keeps src/lib/wire/generated equal to proto/. Git does not track that folder, so whatever reads the sources calls
// this first.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { GENERATED, protoStamp } from "./build-stamp.mjs";
import { ROOT } from "./project.mjs";

/** Generates the protobuf code, unless it is up to date. */
export async function updateGeneratedCode() {
  const stamp = protoStamp();
  if (stamp.isCurrent()) return;
  // The generator is slow to load, and rarely needed.
  const { generateProto } = await import("./proto.mjs");
  const folder = join(ROOT, GENERATED);
  mkdirSync(folder, { recursive: true });
  await generateProto(folder);
  stamp.write();
}
