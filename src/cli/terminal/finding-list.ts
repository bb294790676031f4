/** The bad news of `graft status`, with one finding for each node and subject. */

/** An alarm makes the cluster unhealthy, and a warning changes no state. A note stands below the table. */
type FindingLevel = "alarm" | "warning" | "note";

export interface StatusFinding {
  /** Null if the finding is not about one node. */
  readonly node: string | null;
  /** What the finding is about. It holds no age or amount that changes while the trouble lasts. */
  readonly subject: string;
  readonly level: FindingLevel;
  readonly text: string;
  /** The namespace that the text is about, if it does not name that itself. */
  readonly namespace?: string;
  /** Present if the text only counts this many further findings. */
  readonly moreCount?: number;
}

const keyOf = (node: string | null, subject: string): string => `${node ?? ""} ${subject}`;

export class StatusFindings {
  readonly #byKey = new Map<string, StatusFinding>();

  get all(): StatusFinding[] {
    return [...this.#byKey.values()];
  }

  /** What `--watch` compares to learn whether the findings have changed. */
  get essence(): string[] {
    return [...this.#byKey].map(([key, { level }]) => `${level} ${key}`).sort();
  }

  has(node: string | null, subject: string): boolean {
    return this.#byKey.has(keyOf(node, subject));
  }

  /** The first finding of a node and subject keeps its text. It is an alarm if any later one is. */
  add(...findings: readonly StatusFinding[]): void {
    for (const finding of findings) {
      const key = keyOf(finding.node, finding.subject);
      const first = this.#byKey.get(key) ?? finding;
      this.#byKey.set(key, finding.level === "alarm" ? { ...first, level: "alarm" } : first);
    }
  }
}
