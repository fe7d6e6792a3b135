import { readFileSync } from 'node:fs'

/** Reads the terms of each phase of the first offer in a file of `nexus cover pool`. */
export function readPoolTerms(file: string) {
  const [offer] = JSON.parse(readFileSync(file, 'utf8')).offers
  return (offer.parts ?? [offer]).map(({ terms }: { terms: object }) => terms)
}
