/**
 * Says where a value has failed its schema, and shows no part of the value. A message may quote the value in any form,
 * so it is never shown. A step of a path may be the key of a dictionary, so it is shown only if the schema holds it.
 */

import { type InputSchema, issuePath, type SchemaIssue } from "../../store/machine/definition.ts";
import { propertyOf } from "../../thrown-value.ts";

const SHOWN_ISSUES_MAX = 3;
const CHECK_NAME = /^[A-Za-z]\w{0,31}$/;

/** Returns a text such as "value.users.*.age fails the check invalid_type (see cause.issues)". */
export function issuesSummary(schema: InputSchema, value: unknown, issues: readonly SchemaIssue[]): string {
  const names = schemaNames(schema);
  const textOf = (issue: SchemaIssue): string => {
    let path = "value";
    let part = value;
    for (const name of issuePath(issue)) {
      path += names.has(name) || (Array.isArray(part) && /^\d+$/.test(name)) ? `.${name}` : ".*";
      part = propertyOf(part, name);
    }
    // Standard Schema has no field for the check. Zod and ArkType name it in `code`, and Valibot in `type`.
    const check = propertyOf(issue, "code") ?? propertyOf(issue, "type");
    return `${path} fails ${typeof check === "string" && CHECK_NAME.test(check) ? `the check ${check}` : "the schema"}`;
  };
  return `${Array.from(issues).slice(0, SHOWN_ISSUES_MAX).map(textOf).join("; ")} (see cause.issues)`;
}

/** The most objects of a schema that are searched. The getters of a recursive schema may create them without end. */
const OBJECTS_MAX = 20_000;

const namesBySchema = new WeakMap<InputSchema, ReadonlySet<string>>();

/** Returns the keys and strings in the schema's objects, and the words of its `validate`, which may be handwritten. */
function schemaNames(schema: InputSchema): ReadonlySet<string> {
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
