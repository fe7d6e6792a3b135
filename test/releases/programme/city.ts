/** The manual's Hill Town, a year earlier. Its round is moved into June, so that voting is open in mid-season. */
import type { User } from './user.ts'

const HOUSEHOLDS = 6

export async function openRail(user: User): Promise<void> {
  await user.followEdited('how-to/town', 'Describe the town', text => text.replace('nexus clock 2028-02-01', 'true'))
  await user.type('cp "$EXAMPLES"/delta/{dyke.md,pumps.md} .')
  await user.type(`head -${1 + HOUSEHOLDS} "$EXAMPLES"/delta/households.csv > households.csv`)
  await user.edit('rail.json', ({ round }) => ({
    year: 2027,
    round: {
      ...round,
      applyUntil: '05-01',
      contributeFrom: '06-08',
      contributeUntil: '06-22',
      reviewUntil: '06-29',
      payoutUntil: '12-31',
    },
  }))
  await user.follow('how-to/town', 'Open the rail')
  for (const line of ['CITY_POOL=hill-town/heat', 'CITY_ROUND=hill-town/round', 'REGISTER=hill-town/residents'])
    await user.type(line)
  await user.set('TREASURY', /"treasury": *"(0x\w{40})"/, await user.type('nexus rail show --json'))
}

/** The rail's endorsement of its pool has linked the pool's feed to a certified model. */
export async function findLinkedModel(user: User): Promise<void> {
  const model = await user.set(
    'MODEL',
    /^certified .* (0x\w{64})$/m,
    await user.type('nexus registry list --kind model'),
  )
  await user.type(`nexus registry show ${model} | grep 'capped at level'`)
}

export async function insureCity(user: User): Promise<void> {
  await user.type('nexus clock 2027-03-02')
  await user.type(
    'nexus fiat sell --list households.csv --cover $CITY_POOL --consent "signed forms"',
    new RegExp(`${HOUSEHOLDS} people`),
  )
  await user.type('nexus fiat sales', new RegExp(`${50 + HOUSEHOLDS} covered`))
}

export async function acceptProjects(user: User): Promise<void> {
  for (const name of ['dyke', 'pumps'])
    await user.type(`as ${name.toUpperCase()}; nexus round apply $CITY_ROUND --dossier ${name}.md --yes`)
  await user.type(
    'as CLERK; nexus rail review $CITY_ROUND --accept $DYKE $PUMPS --description "Both protect many" --out review.json --yes',
  )
  await user.type('vote review.json')
  await user.type(
    'nexus residents letters $REGISTER households.csv --site http://localhost:7410 --secret residents.secret --out letters.csv',
  )
}

/** Two residents, two seats and one member vote. The round, the decision and the proposal stay open. */
export async function beginVotes(user: User): Promise<void> {
  const codes = [...new Set(user.read('letters.csv').match(/(\w{4}-){5}\w{4}/g))]
  for (const [n, name] of ['ANA', 'BEN'].entries())
    await user.type(`as ${name}; nexus residents vote $CITY_ROUND 0=4 1=1 --code ${codes[n]} --yes`)

  await user.type('nexus pool list-for-compensation $CITY_POOL --as-calls > guarantee.json')
  const opened = await user.type(
    'as SEAT1; nexus nvm open --seat 1 --calls guarantee.json --reason "The town stands behind this pool" --yes',
  )
  await user.set('DECISION', /^decision:? +(0x\w{64})/im, opened)
  for (const n of [0, 1])
    await user.type(`as SEAT${n}; nexus nvm vote --decision $DECISION --seat ${n} --choice yes --reason Checked --yes`)

  const proposed = await user.type(
    'as CLERK; nexus rail spend --to $ENGINEER --amount "100 nxUSD" --description "To inspect the dyke" --yes --json',
  )
  await user.set('PROPOSAL', /"proposalId": *"(\w+)"/, proposed)
  await user.type('nexus clock +2h')
  await user.type('as CLERK; nexus rail vote $PROPOSAL for --yes')
}
