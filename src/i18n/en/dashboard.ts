/** English messages of `graft dashboard`. The messages of its page are in page.ts. */
export const DASHBOARD_EN = {
  intro:
    "Serves a page that shows a running cluster: its nodes, messages, logs, elections and store.\n" +
    "The page only reads, and only browsers on this machine can open it. Log in to NATS as the operator.",
  port: "the port of the page on 127.0.0.1; 0 selects a free port",
  timeout: "how long to wait for the nodes at the start",
  example: "show the cluster orders",
  exit: "Exit codes: 0 stopped by Ctrl-C, 1 failure, 2 wrong usage.",
  serving: "The dashboard of the cluster {cluster} is at {url}",
  stopHint: "Press Ctrl-C to stop it.",
  noCluster: "no node of the cluster {cluster} answers yet; check --name and --nats.",
} as const;
