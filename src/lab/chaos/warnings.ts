/** The warnings of a chaos run, which say what a run without a violation has left unchecked. */
import { type Translate, translatorFor } from "../../i18n/messages.ts";

const WARNINGS = ["chaos.noFault", "chaos.noOperation"] as const;

const english = translatorFor("en");

export interface ChaosActivity {
  /** Whether any fault was in effect before the recovery, including one that the user injected. */
  readonly hadFault: boolean;
  readonly clients: number;
  readonly operations: number;
}

/** Returns the warnings in English, as the report has them. */
export function chaosWarnings({ hadFault, clients, operations }: ChaosActivity): string[] {
  const warnings: string[] = [];
  if (!hadFault) warnings.push(english("chaos.noFault"));
  if (clients > 0 && operations === 0) warnings.push(english("chaos.noOperation"));
  return warnings;
}

/** Returns a warning of the report in the reader's language. */
export function translateWarning(translate: Translate, warning: string): string {
  const key = WARNINGS.find((one) => english(one) === warning);
  return key === undefined ? warning : translate(key);
}
