/** A storm that passed an island could as well have hit it. So each past season also counts with all its tracks moved north and south. */

/** In degrees of latitude: −1.0, −0.9, … +1.0. */
export const LATITUDE_SHIFTS: readonly number[] = Array.from({ length: 21 }, (_, n) => (n - 10) / 10)

export const SHIFTS_TEXT = 'with all tracks moved by up to 1° north and south'
