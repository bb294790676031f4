/** prom-client's registry alone. The package's entry would also load its Node.js collectors and OpenTelemetry. */
declare module "prom-client/lib/registry.js" {
  export default class Registry {
    /** The registry calls `get` for the metric's help, type and values. */
    registerMetric(metric: { readonly name: string; get(): object }): void;
    metrics(): Promise<string>;
  }
}
