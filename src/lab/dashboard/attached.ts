/** The dashboard of a running cluster: a server for the pages, and the observer that feeds it. */
import type { Language } from "../../i18n/language.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { clockWithSleep } from "./clock-with-sleep.ts";
import type { ObserverEnvironment } from "./lab-observer.ts";
import { RemoteObserver } from "./remote-observer.ts";
import { type Dashboard, openDashboard } from "./server.ts";
import { ShownCluster } from "./shown-cluster.ts";

export interface AttachOptions {
  readonly port: number;
  readonly language: Language;
}

/**
 * Serves the dashboard of the cluster of `channel`. Closing the dashboard leaves the channel open.
 * @throws GraftError INVALID_OPTION if the port is not available
 */
export async function attachDashboard(
  channel: OperatorChannel,
  { timers, nowMs }: ObserverEnvironment,
  { port, language }: AttachOptions,
): Promise<Pick<Dashboard, "url" | "close">> {
  const environment = { timers, nowMs: clockWithSleep(nowMs, Date.now) };
  const server = await openDashboard({
    port,
    language,
    labels: {},
    onWatched: () => {},
    onCommand: () => {},
    onTraced: (isTraced) => observer.setWatched(isTraced),
    greeting: () => observer.feed.greeting(environment.nowMs()),
    onAction(action) {
      if (action.type === "namespace") observer.namespace = action.name;
      if (action.type === "prefix") observer.prefix = action.prefix;
      if (action.type === "jobs") observer.poller.filter = action.filter;
    },
  });
  const shown = new ShownCluster(channel.pin.id);
  const observe = (): RemoteObserver => new RemoteObserver(channel, environment, server, language, shown);
  let observer = observe();
  shown.onReplaced = () => {
    observer.close();
    server.startAfresh();
    observer = observe();
  };
  return {
    url: server.url,
    close() {
      shown.onReplaced = () => undefined;
      observer.close();
      return server.close();
    },
  };
}
