import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client'

export type { Counter, Gauge, Histogram } from 'prom-client'

/** Metrics of one service. Names carry their unit: `_seconds`, `_bytes`, `_total`. */
export interface Metrics {
  /** @param values of the only label: they are there, with 0, before the first event, so that an alert can compare with them */
  counter<L extends string>(name: string, help: string, labels?: readonly L[], values?: readonly string[]): Counter<L>
  /** @param read gives the value whenever somebody asks for the metrics */
  gauge<L extends string>(
    name: string,
    help: string,
    labels?: readonly L[],
    read?: () => number | Promise<number>,
  ): Gauge<L>
  histogram<L extends string>(name: string, help: string, buckets: number[], labels?: readonly L[]): Histogram<L>
  /** Prometheus text. */
  text(): Promise<string>
}

export function createMetrics(prefix: string): Metrics {
  const registry = new Registry()
  let hasDefaults = false
  const registers = [registry]
  return {
    counter(name, help, labels = [], values = []) {
      const counter = new Counter({ name: `${prefix}_${name}`, help, labelNames: labels, registers })
      const [label] = labels
      if (label) for (const value of values) counter.labels(value).inc(0)
      return counter
    },
    gauge: (name, help, labels = [], read) =>
      new Gauge({
        name: `${prefix}_${name}`,
        help,
        labelNames: labels,
        registers,
        ...(read
          ? {
              async collect() {
                this.set(await read())
              },
            }
          : {}),
      }),
    histogram: (name, help, buckets, labels = []) =>
      new Histogram({ name: `${prefix}_${name}`, help, buckets, labelNames: labels, registers }),
    text() {
      // Node's default metrics wake the process 100 times a second, so they start with the first request for metrics.
      if (!hasDefaults) collectDefaultMetrics({ register: registry })
      hasDefaults = true
      return registry.metrics()
    },
  }
}
