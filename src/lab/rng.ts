/**
 * The seeded random number generator of simulations and chaos runs. Equal seeds give equal sequences on every host and
 * Node version. Each component gets its own generator (`fork`), so that a component that draws more or fewer numbers
 * does not affect the others.
 *
 * The algorithm is sfc32 (Doty-Humphrey, PractRand), which has 128 bits of state.
 */
export type RngState = readonly [number, number, number, number];

export class Rng {
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;
  readonly #name: string;

  /** `name` is the seed. Different names give different sequences. */
  constructor(name: string) {
    this.#name = name;
    this.#a = hashOf(name, 1);
    this.#b = hashOf(name, 2);
    this.#c = hashOf(name, 3);
    for (let round = 0; round < 15; round++) this.bits();
  }

  /** Returns a generator for a component. The result depends only on the names, not on the numbers drawn so far. */
  fork(part: string | number): Rng {
    return new Rng(`${this.#name}/${part}`);
  }

  /** The generator's current state, for `restore`. */
  get state(): RngState {
    return [this.#a, this.#b, this.#c, this.#counter];
  }

  /** Continues the sequence from a saved state. */
  restore([a, b, c, counter]: RngState): void {
    this.#a = a;
    this.#b = b;
    this.#c = c;
    this.#counter = counter;
  }

  /** Returns 32 random bits as an unsigned integer. */
  bits(): number {
    const sum = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + sum) | 0;
    return sum >>> 0;
  }

  /** Returns a number in [0, 1). */
  unit(): number {
    return this.bits() / 2 ** 32;
  }

  /** Returns an integer in [0, bound). */
  below(bound: number): number {
    return Math.floor(this.unit() * bound);
  }

  between(min: number, max: number): number {
    return min + this.unit() * (max - min);
  }

  /** Like `between`, but log-uniform: each doubling of the value is equally likely. */
  scaled(min: number, max: number): number {
    return min * power(max / min, this.unit());
  }

  chance(probability: number): boolean {
    return this.unit() < probability;
  }

  /** @throws RangeError if the list is empty */
  pick<T>(from: readonly T[]): T {
    const picked = from[this.below(from.length)];
    if (picked === undefined) throw new RangeError("cannot pick from an empty list");
    return picked;
  }

  shuffled<T>(list: readonly T[]): T[] {
    const rest = [...list];
    return list.flatMap(() => rest.splice(this.below(rest.length), 1));
  }

  /** Returns 16 random bytes in hex. */
  hex(): string {
    return Array.from({ length: 4 }, () => this.bits().toString(16).padStart(8, "0")).join("");
  }
}

/**
 * Raises `base` to `exponent`, which must be a multiple of 2^-32 in [0, 1). It uses square roots, which round
 * identically everywhere, whereas the result of `**` depends on the engine and the Node version.
 */
export function power(base: number, exponent: number): number {
  let result = 1;
  let root = base;
  for (let rest = exponent; rest > 0; ) {
    root = Math.sqrt(root);
    rest *= 2;
    if (rest < 1) continue;
    result *= root;
    rest -= 1;
  }
  return result;
}

/** FNV-1a, followed by Murmur3's finalizer so that every input bit affects every output bit. */
function hashOf(text: string, salt: number): number {
  let hash = (2166136261 ^ Math.imul(salt, 0x9e3779b9)) | 0;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 16777619);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
