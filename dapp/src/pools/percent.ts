export const ppmToWad = (ppm: number): bigint => BigInt(ppm) * 10n ** 12n

/** For estimates from past years, where more digits would claim too much. */
export const roundPercent = (locale: string, wad: bigint, maximumFractionDigits = 1): string =>
  new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits }).format(Number(wad) / 1e18)
