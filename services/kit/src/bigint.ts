/** Arithmetic on bigints, which `Math` does not take. */

/** One in fixed point, with 18 decimals. */
export const WAD = 10n ** 18n

export const min = (a: bigint, b: bigint): bigint => (a < b ? a : b)
export const max = (a: bigint, b: bigint): bigint => (a > b ? a : b)

/** Adds up one amount of each item. */
export const sumBy = <Item>(items: readonly Item[], amountOf: (item: Item) => bigint): bigint =>
  items.reduce((total, item) => total + amountOf(item), 0n)

export const sum = (amounts: readonly bigint[]): bigint => sumBy(amounts, amount => amount)
export const sumAssets = (items: readonly { assets: bigint }[]): bigint => sumBy(items, ({ assets }) => assets)
