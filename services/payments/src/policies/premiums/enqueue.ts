export type Enqueue = <T>(work: () => Promise<T>) => Promise<T>
