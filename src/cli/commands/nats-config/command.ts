/** `graft nats-config`: prints the accounts and permissions of a nats-server for a cluster and its users. */
import { printable } from "../../../i18n/text-width.ts";
import { type NatsConfig, natsConfig } from "../../../lib/operations/nats-config/nats-config.ts";
import { configurationWithKeys } from "../../../lib/operations/nats-config/text.ts";
import { fileName, optionalFlag } from "../../args/arguments.ts";
import { valueFlag } from "../../args/flags.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { changesFrom } from "./changes.ts";
import { type EarlierFile, readEarlierFile, requireKeyFolder } from "./earlier-file.ts";
import { ConfigFileError } from "./file-error.ts";
import { providePublicKeys } from "./key-folder.ts";
import { loginsIn } from "./logins.ts";
import {
  CONFIG_FLAGS,
  type ConfigChoices,
  type ConfigSettings,
  commandFor,
  configChoicesOf,
  configSettingsOf,
} from "./settings.ts";
import { type NatsConfigMessage, natsConfigText as text } from "./text.ts";

interface Settings {
  readonly choices: ConfigChoices;
  /** The file of `--from`. */
  readonly file: string | null;
}

export const NATS_CONFIG_COMMAND = defineCommand({
  name: "graft nats-config",
  intro: text("intro"),
  flags: [
    // The flag writes keys, so it must be typed.
    valueFlag("from", "FILE", null, { help: text("help.from"), allowed: text("allowed.from"), variable: null }),
    ...CONFIG_FLAGS,
  ],
  examples: [
    ["--keys keys --read-write shop,billing --read-only reports=shop", text("example")],
    ["--from graft.conf --nodes n1,n2,n3,n4,n5", text("exampleFrom")],
  ],
  exit: text("exit"),
  settingsOf(typed): Settings {
    const file = optionalFlag(typed.given, "from", fileName);
    return { choices: configChoicesOf(typed, file !== null), file };
  },
  async perform(run, { choices, file }) {
    const notify = (message: NatsConfigMessage): void => run.printError(printable(message(run.language)));
    try {
      const earlier = file === null ? null : readEarlierFile(file);
      if (earlier !== null && choices.keyFolder === null) requireKeyFolder(earlier);
      const { options, keyFolder } = configSettingsOf(choices, earlier?.settings);
      const { text: configuration, users } =
        keyFolder === null ? natsConfig(options) : natsConfigWithKeys(options, keyFolder, earlier, notify);
      if (earlier !== null) for (const change of changesFrom(earlier, configuration, options.cluster)) notify(change);
      for (const user of users) run.emitJson("user", user);
      run.emitJson("natsConfig", { cluster: options.cluster, count: users.length, text: configuration });
      run.print(configuration.trimEnd());
      return 0;
    } catch (error) {
      if (!(error instanceof ConfigFileError)) throw error;
      run.fail("INVALID_OPTION", (language) => printable(error.describe(language)), {
        option: error.option,
        value: error.path,
      });
      return 2;
    }
  },
  processEnvironment: () => thisProcess,
});

/** @throws ConfigFileError */
function natsConfigWithKeys(
  options: ConfigSettings["options"],
  folder: string,
  earlierFile: EarlierFile | null,
  notify: (message: NatsConfigMessage) => void,
): NatsConfig {
  const { users } = natsConfig(options);
  const names = users.map(({ name }) => name);
  const earlier = new Map([...loginsIn(earlierFile?.content ?? "")].map(([key, { user }]) => [key, user]));
  const publicKeys = providePublicKeys(folder, { cluster: options.cluster, users: names, earlier }, notify);
  return {
    text: configurationWithKeys(options.cluster, users, publicKeys, commandFor(options, folder)),
    users: users.map((user) => ({ ...user, nkey: publicKeys.get(user.name) })),
  };
}
