/**
 * Describes the parameters of a public function, and derives from that the calls in which exactly one value is wrong.
 */

const SAMPLES = {
  undefined: undefined,
  null: null,
  boolean: true,
  number: 42,
  NaN: Number.NaN,
  string: "text",
  object: { unknown: 1 },
  bareObject: Object.assign(Object.create(null), { unknown: 1 }),
  array: [42],
  function: () => undefined,
  symbol: Symbol("wrong"),
};

type Sample = keyof typeof SAMPLES;

interface Variant {
  readonly label: string;
  readonly value: unknown;
  /** If true, the call must be refused. If false, the call may also succeed. */
  readonly mustFail: boolean;
}

export interface Parameter {
  readonly valid: unknown;
  readonly variants: readonly Variant[];
}

/**
 * Describes a parameter that must refuse every value in SAMPLES, except those named in `fitting`, which are not tried.
 */
export function only(valid: unknown, ...fitting: Sample[]): Parameter {
  const wrong = Object.entries(SAMPLES).filter(([label]) => !fitting.some((name) => name === label));
  return { valid, variants: wrong.map(([label, value]) => ({ label, value, mustFail: true })) };
}

/** Relaxes a parameter: a call with one of the named sample values may succeed instead of failing with a GraftError. */
export const tolerating = ({ valid, variants }: Parameter, ...samples: Sample[]): Parameter => ({
  valid,
  variants: variants.map((one) => (samples.some((name) => name === one.label) ? { ...one, mustFail: false } : one)),
});

/** Returns the parameter without the named sample values, so that no call is made with them. */
export const skipping = ({ valid, variants }: Parameter, ...samples: Sample[]): Parameter => ({
  valid,
  variants: variants.filter(({ label }) => !samples.some((name) => name === label)),
});

/** Makes a parameter optional: `undefined` is valid, and `null` may be either accepted or refused. */
export const optional = (parameter: Parameter): Parameter => tolerating(skipping(parameter, "undefined"), "null");

/** Describes a parameter that may accept any of the sample values. */
export const anything = (valid?: unknown): Parameter => tolerating(only(valid), ...(Object.keys(SAMPLES) as Sample[]));

/**
 * Describes a string parameter. Only the string `valid` is passed, so no call can reach an address or a path that the
 * test did not choose.
 */
export const text = (valid?: string): Parameter => only(valid, "string");
export const number = (valid?: number): Parameter => only(valid, "number");
export const flag = (valid?: boolean): Parameter => only(valid, "boolean");
export const callback = (valid?: () => unknown): Parameter => only(valid, "function");

/**
 * Describes an object parameter, whose fields get wrong values one at a time. If a field is required, an object that
 * lacks all the fields is tried too.
 */
export function record(fields: Readonly<Record<string, Parameter>>): Parameter {
  const entries = Object.entries(fields);
  const valid = Object.fromEntries(
    entries.flatMap(([name, { valid }]) => (valid === undefined ? [] : [[name, valid]])),
  );
  const hasRequired = entries.some(([, { variants }]) => variants.some(({ label }) => label === "undefined"));
  const whole = hasRequired ? only(valid) : only(valid, "object", "bareObject");
  const inner = entries.flatMap(([name, { variants }]) =>
    variants.map((one) => ({ ...one, label: `{ ${name}: ${one.label} }`, value: { ...valid, [name]: one.value } })),
  );
  return { valid, variants: [...whole.variants, ...inner] };
}

/** Makes a parameter optional, and leaves it `undefined` in the calls that pass a wrong value for another parameter. */
export const absent = (parameter: Parameter): Parameter => ({ ...optional(parameter), valid: undefined });

export interface Call {
  readonly label: string;
  readonly args: readonly unknown[];
  readonly expected: "refused" | "accepted" | "either";
}

/**
 * Returns the calls to try. The last one has valid arguments, which proves that the others are refused for their one
 * wrong value. A function without parameters is called once, with an argument that it does not expect.
 */
export function callsFor(parameters: readonly Parameter[]): Call[] {
  if (parameters.length === 0) return [{ label: "an unexpected argument", args: ["text"], expected: "either" }];
  const wrong = parameters.flatMap<Call>(({ variants }, position) =>
    variants.map(({ label, value, mustFail }) => ({
      label: `argument ${position + 1} = ${label}`,
      args: parameters.map(({ valid }, at) => (at === position ? value : valid)),
      expected: mustFail ? "refused" : "either",
    })),
  );
  return [...wrong, { label: "valid arguments", args: parameters.map(({ valid }) => valid), expected: "accepted" }];
}
