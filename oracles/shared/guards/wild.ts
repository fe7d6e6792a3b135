/** Each different text that is no measurement costs one more reading of the input. */
export const MAX_WILD_TEXTS = 8

/** A few impossible values are faults of a sensor, and count as missing. Many mean that the source has changed. */
export const areFew = (wild: number, all: number): boolean => 2 * wild < all && wild <= Math.max(3, all / 20)
