import { createHash } from 'node:crypto'

/** A made-up round, the same for each seed. All projects are equally popular, and gifts are 1 to 100 tokens of six decimals. */
export function drawGifts({
  seed,
  donors,
  projects,
  giftsEach,
}: Record<'seed' | 'donors' | 'projects' | 'giftsEach', number>) {
  let draws = 0
  const below = (max: number) => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % max
  const byProject = Array.from({ length: projects }, () => new Map<number, bigint>())
  for (let donor = 0; donor < donors; donor++) {
    const chosen = new Set<number>()
    while (chosen.size < giftsEach) chosen.add(below(projects))
    for (const project of chosen) byProject[project]?.set(donor, BigInt(1_000_000 + below(99_000_000)))
  }
  return byProject
}
