// Generates the protobuf code. A node uses `messages.js`, which holds all of proto/. A client only encodes
// requests and decodes answers, so it gets two modules with just that: the whole code would be half of a program
// that bundles the client.
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import pbjs from "protobufjs-cli/pbjs.js";
import { ROOT } from "./project.mjs";

const OPTIONS = {
  target: "static-module",
  wrap: "esm",
  dependency: "protobufjs/minimal.js",
  "force-number": true,
  ...Object.fromEntries(
    ["create", "verify", "convert", "delimited", "typeurl", "service"].map((name) => [name, false]),
  ),
};

const REQUESTS = ["ClientRequest", "ExtendedCommand", "StoreQuery"];
const ANSWERS = ["ClientResponse", "StoreResult"];

const TO_NUMBER = 'const $toNumber = (value) => (typeof value === "number" ? value : value.toNumber());';

function loadSchema() {
  const files = readdirSync(join(ROOT, "proto")).sort();
  const root = protobuf.loadSync(files.map((file) => join(ROOT, "proto", file)));
  root.resolveAll();
  return root;
}

/** Returns the schema with only the messages `names`, and the messages and enums that their fields have. */
function schemaOf(names) {
  const root = loadSchema();
  const kept = new Set(names.map((name) => root.lookupType(name)));
  for (const { parent, fieldsArray = [] } of kept) {
    if (parent !== null) kept.add(parent);
    for (const { resolvedType } of fieldsArray) if (resolvedType !== null) kept.add(resolvedType);
  }
  for (const parent of kept)
    for (const child of [...(parent.nestedArray ?? [])]) if (!kept.has(child)) parent.remove(child);
  return root;
}

/** Resolves to the code and, with the option `dts`, its declarations. */
const generate = (schema, options) =>
  new Promise((resolve, reject) =>
    pbjs.generate(schema, { ...OPTIONS, ...options }, (error, ...texts) => (error ? reject(error) : resolve(texts))),
  );

/**
 * Makes the code independent of protobufjs's global state, which the application may share. It gets a root of its
 * own, and reads 64-bit fields as plain numbers. `force-number` changes only the types, and `===` between two equal
 * `Long` objects would be false.
 */
const selfContained = (code) =>
  code
    .replace(/^const \$root = .*$/m, () => `const $root = {};\n\n${TO_NUMBER}`)
    .replace(/\$util\.Long \? \$util\.Long\.fromBits\(0,0,\w+\) : 0/g, "0")
    .replace(/reader\.\w+64\(\)/g, (read) => `$toNumber(${read})`)
    .replace(
      /(reader\.\w+64s)\(([\w.]+)\);/g,
      (_, read, list) => `for (const item of ${read}([])) ${list}.push($toNumber(item));`,
    );

/**
 * A client gives plain objects to the encoders, and the decoders create empty messages, so no constructor
 * needs to copy properties.
 */
const withoutCopying = (code) => code.replace(/\(properties\) (\{[^}]*?)\n *if \(properties\)[^}]*;/g, "() $1");

/** Only decoded messages use the default values of fields and the accessors of a `oneof`. */
const withoutPrototypes = (code) =>
  code
    .replace(/^ *\w+\.prototype\.\w+ = .*;\n+/gm, "")
    .replace(/^ *(let \$oneOfFields|\$Object\.defineProperty\(\w+\.prototype,[^}]*\}\));\n+/gm, "");

export async function generateProto(folder) {
  const write = (name, text) => writeFileSync(join(folder, name), text);
  const [code, declarations] = await generate(loadSchema(), { dts: true });
  write("messages.js", selfContained(code));
  write("messages.d.ts", declarations);
  for (const [name, messages, omitted] of [
    ["client-encoders", REQUESTS, "decode"],
    ["client-decoders", ANSWERS, "encode"],
  ]) {
    const [part] = await generate(schemaOf(messages), { comments: false, [omitted]: false });
    const trimmed = withoutCopying(omitted === "decode" ? withoutPrototypes(part) : part);
    write(`${name}.js`, selfContained(trimmed));
    write(`${name}.d.ts`, 'export { graft } from "./messages.js";\n');
  }
}
