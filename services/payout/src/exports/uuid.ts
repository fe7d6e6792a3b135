import { v5 } from 'uuid'

/** A version 5 UUID: the same parts give the same ID, so a second import adds no duplicates. */
export const deriveUuid = (...parts: readonly (string | number)[]): string =>
  v5(new TextEncoder().encode(`nexus:${parts.join('/')}`), v5.URL)
