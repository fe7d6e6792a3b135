import { formatUtcSeconds } from '@nexus/kit/time'

/** Stands in the name of an input that was collected at this time, such as `gauge.at-20270601T000000Z.json`. */
export const collectedAt = (seconds: number): string => `.at-${formatUtcSeconds(seconds).replace(/[-:]/g, '')}`

export const isCollected = (inputName: string): boolean => /\.at-\d{8}T\d{6}Z/.test(inputName)
