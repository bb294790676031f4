/** The environment variables that the commands read. */
import type { LocaleVars } from "../../i18n/language.ts";

/** The variables that stand in for the NATS flags. An empty variable counts as unset. */
export interface NatsEnvVars {
  readonly NATS_USER?: string | undefined;
  readonly NATS_PASSWORD?: string | undefined;
  readonly NATS_TOKEN?: string | undefined;
  readonly NATS_NKEY?: string | undefined;
  readonly NATS_CREDS?: string | undefined;
  readonly NATS_CA?: string | undefined;
  readonly NATS_CERT?: string | undefined;
  readonly NATS_KEY?: string | undefined;
}

/** Implemented by `process.env`. */
export interface EnvVars extends LocaleVars, NatsEnvVars {
  readonly [flag: `GRAFT_${string}`]: string | undefined;
  readonly NATS_URL?: string | undefined;
  readonly NO_COLOR?: string | undefined;
  readonly SUDO_UID?: string | undefined;
  readonly TERM?: string | undefined;
}
