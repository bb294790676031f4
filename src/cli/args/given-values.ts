/**
 * The values of a command's flags, from the command line and from the environment.
 *
 * The variable of `--some-flag` is GRAFT_SOME_FLAG. A typed flag takes precedence, and an empty variable counts as
 * unset. One environment serves many commands, so a variable that does not apply to a command is ignored, whereas a
 * typed flag that does not apply is an error.
 */
import type { EnvVars } from "./env-vars.ts";
import type { Flag } from "./flags.ts";
import { NATS_VARIABLES } from "./nats-flags.ts";
import { UsageError } from "./usage.ts";

const TYPED_ONLY = [
  // A confirmation must be typed each time.
  "yes",
  "force",
  // These options select another command, as a subcommand does. GRAFT_VERSION often names the release in an image.
  "help",
  "version",
  "sentinel",
  "scenario",
  "model",
  "replay",
  "sum",
  "mutants",
];

const SWITCH_ON = /^(1|true|yes|on)$/i;
const SWITCH_OFF = /^(0|false|no|off)$/i;

/** Kubernetes and Docker describe a service named `graft` with variables such as GRAFT_PORT=tcp://10.0.0.1:80. */
const SERVICE_LINK = /^(tcp|udp|sctp):\/\//;

/**
 * Returns the flag's GRAFT_ variable, or null if it has none. The NATS credentials have the variables of nats-flags.ts.
 */
export function variableOf({ name, variable }: Flag): string | null {
  if (TYPED_ONLY.includes(name) || Object.hasOwn(NATS_VARIABLES, name)) return null;
  return variable === undefined ? `GRAFT_${name.toUpperCase().replaceAll("-", "_")}` : variable;
}

/** Returns the text of the flag's variable, or undefined if the variable is unset or turns a switch off. */
export function variableText(flag: Flag, env: EnvVars): string | undefined {
  const variable = variableOf(flag);
  const text = variable === null ? "" : (env[variable as `GRAFT_${string}`] ?? "").trim();
  if (text === "" || (flag.value === null && SWITCH_OFF.test(text))) return undefined;
  return variable?.endsWith("_PORT") && SERVICE_LINK.test(text) ? undefined : text;
}

export const isSwitchedOn = (flag: Flag, env: EnvVars): boolean => SWITCH_ON.test(variableText(flag, env) ?? "");

export class GivenValues {
  /** The flags of the command line. A switch has the value "". */
  readonly typed: ReadonlyMap<string, string>;
  readonly flags: readonly Flag[];
  readonly #env: EnvVars;

  constructor(typed: ReadonlyMap<string, string>, flags: readonly Flag[], env: EnvVars) {
    this.typed = typed;
    this.flags = flags;
    this.#env = env;
  }

  /** @throws UsageError if the variable of a switch is neither on nor off */
  get(option: string): string | undefined {
    const flag = this.#flag(option);
    if (flag === undefined || this.typed.has(option)) return this.typed.get(option);
    const value = variableText(flag, this.#env);
    if (value === undefined || flag.value !== null) return value;
    if (SWITCH_ON.test(value)) return "";
    throw new UsageError({ type: "badSwitch", option, variable: variableOf(flag) ?? "", value });
  }

  has(option: string): boolean {
    return this.get(option) !== undefined;
  }

  /** Returns the variable that gave the option's value, or null if no variable did. */
  variable(option: string): string | null {
    const flag = this.#flag(option);
    return flag === undefined || this.typed.has(option) || !this.has(option) ? null : variableOf(flag);
  }

  /** For options that exclude each other: if one of them is typed, the variables of all of them are ignored. */
  exclusive(...options: readonly string[]): GivenValues {
    return options.some((option) => this.typed.has(option)) ? this.withoutVariables(...options) : this;
  }

  withoutVariables(...options: readonly string[]): GivenValues {
    const flags = this.flags.map((flag) => (options.includes(flag.name) ? { ...flag, variable: null } : flag));
    return new GivenValues(this.typed, flags, this.#env);
  }

  #flag(option: string): Flag | undefined {
    return this.flags.find(({ name }) => name === option);
  }
}
