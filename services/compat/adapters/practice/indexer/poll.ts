import { until as poll } from '../../../../practice/src/local/poll.ts'

export const until = <T>(
  what: string,
  withinMs: number,
  ask: () => Promise<T | undefined>,
  everyMs = 100,
): Promise<T> => poll(ask, { what, withinMs, everyMs })
