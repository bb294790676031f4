/**
 * Tells the names of a schema's fields, which are code, from the keys of a dictionary, which may be secrets.
 * Standard Schema does not describe the fields, but a schema that knows a name holds it somewhere. A name that is not
 * found counts as data.
 */

import type { InputSchema } from "../../store/machine/definition.ts";
import { propertyOf } from "../../thrown-value.ts";

/** The most objects of a schema that are searched. The getters of a recursive schema may create them without end. */
const OBJECTS_MAX = 20_000;

const namesBySchema = new WeakMap<InputSchema, ReadonlySet<string>>();

/** Returns the keys and strings in the schema's objects, and the words of its `validate`, which may be handwritten. */
export function schemaNames(schema: InputSchema): ReadonlySet<string> {
  const cached = namesBySchema.get(schema);
  if (cached !== undefined) return cached;
  const names = new Set<string>(String(schema["~standard"].validate).match(/[A-Za-z_$][\w$]*/g));
  const objects = new Set<object>([schema]);
  for (const object of objects)
    for (const name of Object.keys(object)) {
      if (!Array.isArray(object)) names.add(name);
      const part = propertyOf(object, name);
      if (typeof part === "string") names.add(part);
      // The schemas of ArkType are functions with properties.
      const isSearched = typeof part === "function" ? Object.keys(part).length > 0 : typeof part === "object";
      if (isSearched && part !== null && objects.size < OBJECTS_MAX) objects.add(Object(part));
    }
  namesBySchema.set(schema, names);
  return names;
}
