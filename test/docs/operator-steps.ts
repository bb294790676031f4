/**
 * Finds the sections of the operator's guides, in the order in which `operator-guides.live.release.test.ts` types them.
 */
import { anchorsOf, type CodeBlock, codeBlocksOf, localLinksOf, read } from "./pages.ts";

export const GUIDES = [
  "deployment.md",
  "nats.md",
  "security.md",
  "backup.md",
  "recovery.md",
  "changing.md",
  "upgrading.md",
];

export interface Section {
  /** The page and the anchor of the heading, as in a link from a guide. */
  readonly link: string;
  readonly text: string;
  readonly blocks: readonly CodeBlock[];
}

export const sectionsOf = (page: string): Section[] =>
  read(`docs/${page}`)
    .split(/^(?=##+ )/m)
    .map((text) => ({ link: `${page}#${anchorsOf(text)[0]}`, text, blocks: codeBlocksOf(text) }));

export function sectionAt(link: string): Section {
  const [page = ""] = link.split("#");
  const section = sectionsOf(page).find((each) => each.link === link);
  if (section === undefined) throw new Error(`No heading has the anchor ${link}.`);
  return section;
}

/** The numbered steps with which deployment.md begins. */
export const STEPS = sectionAt("deployment.md#from-an-empty-host-to-a-restore")
  .text.split("\n")
  .filter((line) => /^\d+\. /.test(line))
  .flatMap(localLinksOf)
  .map((link) => link.replace(/^#/, "deployment.md#"));

/**
 * Links to further sections, whose commands run on the cluster that the numbered steps of deployment.md leave running.
 */
export const FURTHER_TASKS = [
  "security.md#log-in",
  "security.md#give-an-application-its-own-namespace",
  "security.md#delete-a-namespace",
  "backup.md#compress-or-encrypt-a-backup",
  "backup.md#verify-a-backup-or-a-data-folder",
  "backup.md#export-only-the-keys",
  "upgrading.md#check-the-feature-level",
  "upgrading.md#upgrade-a-running-cluster",
  "recovery.md#try-a-backup-beside-the-running-cluster",
  "recovery.md#rescue-from-a-survivor",
  "security.md#sign-the-nodes-messages",
];

/** A client must keep its lock and go on writing during these tasks. */
export const CHANGES = {
  head: "changing.md#before-you-change-the-configuration",
  grow: "changing.md#grow-from-three-nodes-to-five",
  shrink: "changing.md#shrink-to-three-nodes",
  addUser: "changing.md#add-a-user",
  revokeUser: "changing.md#revoke-a-user",
  replaceKeys: "changing.md#replace-an-nkey",
  restart: "changing.md#restart-all-nodes-without-an-outage",
  renewCertificate: "changing.md#renew-the-servers-certificate",
  replaceCa: "changing.md#replace-the-ca",
};

export const TURN_ON_TLS = "nats.md#turn-on-tls";

export const CHECK_CERTIFICATE = "reference/nats-details.md#the-certificate-that-a-server-uses";

/**
 * The sections whose commands are not run, because they need root, containers or several hosts. `npm run check:package`
 * tests an installation.
 */
export const NOT_TYPED = [
  "deployment.md#install",
  "deployment.md#systemd",
  "deployment.md#restore-under-systemd",
  "deployment.md#a-program-on-one-host-at-a-time",
  "deployment.md#docker-compose",
  "deployment.md#kubernetes",
  "nats.md#run-three-nats-servers",
  // `operator-mode.alone.release.test.ts` runs this one.
  "security.md#use-a-server-in-operator-mode",
];
