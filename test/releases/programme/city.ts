/** The commands of the release's docs/how-to/city.md. Its round is moved into June, so that voting is open in mid-season. */
import { householdsTable, projects, riverHistory } from '@nexus/practice/local/city/scenario'
import type { User } from './user.ts'

const ADDRESS = /(0x\w{40})\b/
const RESIDENTS = ['Ana', 'Ben', 'Cem', 'Dia', 'Eve', 'Fay']

/** Writes the page's JSON block that has this field, with the values of the shell's variables. */
async function copyBlock(user: User, field: string, file: string): Promise<void> {
  const blocks = [...user.readPage('how-to/city').matchAll(/^```json\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text)
  await user.type(`cat > ${file} <<END\n${blocks.find(text => text.includes(`"${field}"`))}END`)
}

/** "What you need": operators who read the gauge, and a model for the seats to certify. */
export async function prepareCity(user: User): Promise<void> {
  await user.once('write river.csv', () => user.write('river.csv', riverHistory()))
  const river = { kind: 'pinned', path: 'river.csv', url: 'https://delta.example/river.csv', licence: 'CC-BY-4.0' }
  await user.edit('network.json', ({ sources }) => ({ sources: { ...sources, river } }))
  user.write('sbom.json', { bomFormat: 'CycloneDX', specVersion: '1.6', components: [] })
  await user.type(
    'as ADMIN; nexus registry propose --pack flood --model river-level --sbom sbom.json --uri https://example.org/nexus.tgz --yes',
  )
}

/** A seat opens a decision, and these seats vote for it. @returns its ID */
export async function askSeats(user: User, calls: string, reason: string, seats: readonly number[]): Promise<string> {
  const opened = await user.type(`as SEAT1; nexus nvm open --seat 1 --calls ${calls} --reason "${reason}" --yes`)
  const decision = await user.set('DECISION', /^decision:? +(0x\w{64})/im, opened)
  for (const n of seats)
    await user.type(
      `as SEAT${n}; nexus nvm vote --decision $DECISION --seat ${n} --choice yes --reason "Checked" --yes`,
    )
  return decision
}

async function passDecision(user: User, calls: string, reason: string): Promise<void> {
  await askSeats(user, calls, reason, [0, 1, 2, 3])
  await user.type('nexus clock +3d')
  await user.type('as CLERK; nexus nvm execute --decision $DECISION --yes')
}

/** The clerk proposes, and votes for it. @returns the proposal's ID */
export async function propose(user: User, proposal: string): Promise<string> {
  const proposed = await user.type(`as CLERK; nexus rail ${proposal} --yes --json`)
  const id = await user.set('PROPOSAL', /"proposalId": *"(\w+)"/, proposed)
  await user.type('nexus clock +2h')
  await user.type('as CLERK; nexus rail vote $PROPOSAL for --yes')
  return id
}

async function decide(user: User, proposal: string): Promise<void> {
  await propose(user, proposal)
  await user.type('as MAYOR; nexus rail vote $PROPOSAL for --yes')
  await user.type('as CLERK; nexus rail queue $PROPOSAL --yes')
  await user.type('nexus clock +25h')
  await user.type('as CLERK; nexus rail execute $PROPOSAL --yes')
}

/** Sections 1 and 2. */
export async function openRail(user: User): Promise<void> {
  await user.type(
    'nexus registry certify river-level --cl 2 --eql 3 --expires 2028-12-31 --reason "Its test vectors pass" --as-calls > certify.json',
  )
  await passDecision(user, 'certify.json', 'Delta City needs the flood model')
  user.write('charter.md', 'This rail insures the households of Delta City, and funds its flood defences.\n')
  await copyBlock(user, 'founders', 'rail.json')
  await user.type('as CLERK; nexus rail charter publish --terms rail.json --yes')
  await user.type('nexus rail open --terms rail.json --out calls.json')
  await passDecision(user, 'calls.json', 'Delta City asks for a rail')
  await user.set('TREASURY', /"treasury": *"(0x\w{40})"/, await user.type('nexus rail show --json'))
  await user.type('as CLERK; nexus deploy mint $TREASURY --amount "4000 nxUSD" --yes')
  await decide(user, 'enable --packs flood --description "Residents ask for flood cover"')
}

/** Sections 3 and 4. They end on 1 April. */
export async function insureCity(user: User): Promise<void> {
  await copyBlock(user, 'station', 'flood.json')
  await user.type(
    'nexus cover pool flood.json --year 2027 --asset nxUSD --manager $INSURER --starts-at 2027-04-01T00:00:00Z --complaint-bond "500 nxUSD" --out flood-2027.json',
  )
  await copyBlock(user, 'shares', 'added.json')
  await user.edit('flood-2027.json', ({ offers = [] }) => {
    const added: { offers: object[] } = JSON.parse(user.read('added.json'))
    return { ...added, offers: added.offers.map(offer => ({ ...Object.values(offers)[0], ...offer })) }
  })
  await user.type('rm added.json')
  const created = await user.type('as INSURER; nexus pool create flood-2027.json --yes')
  await user.set('FLOOD_POOL', /^pool: (0x\w+)/m, created)
  await user.type('as INSURER; nexus pool deposit $FLOOD_POOL --amount "500000 nxUSD" --yes')
  await decide(user, 'endorse $FLOOD_POOL --description "It pays on our gauge"')
  await user.set('COVER', /"coverIds": *\[\s*"(0x\w+)"/, await user.type('nexus pool show $FLOOD_POOL --json'))
  await decide(user, 'subsidise $COVER --amount "2000 nxUSD" --seller $CLERK --description "For the low wards"')
  user.write('households.csv', householdsTable)
  await user.type('nexus clock 2027-04-01')
  await user.type('as CLERK; nexus pool buy $FLOOD_POOL --offer 0 --members households.csv --only-missing --yes')
  await user.type('as PORT; nexus pool buy $FLOOD_POOL --offer 1 --amount "400000 nxUSD" --yes')
}

/** Section 6, up to the review of the projects. */
export async function openRound(user: User): Promise<void> {
  const rows = RESIDENTS.map((name, n) => `${1_001 + n},${name},${n + 1} Dyke Road\n`)
  user.write('residents.csv', `person,name,address\n${rows.join('')}`)
  const opened = await user.type(
    'as CLERK; nexus residents open --treasury $TREASURY --council $MAYOR --secret residents.secret --yes --json',
  )
  await user.set('REGISTER', /"register": *"(0x\w{40})"/, opened)
  await user.type('as CLERK; nexus residents load $REGISTER residents.csv --secret residents.secret --yes')
  await user.type(
    'nexus residents letters $REGISTER residents.csv --site https://delta.example --out letters.html --secret residents.secret',
  )
  await copyBlock(user, 'applyUntil', 'round.json')
  await user.edit('round.json', () => ({
    applyUntil: '2027-05-01T00:00:00Z',
    contributeFrom: '2027-06-08T00:00:00Z',
    contributeUntil: '2027-06-22T00:00:00Z',
    reviewUntil: '2027-06-29T00:00:00Z',
  }))
  await decide(user, 'open-round round.json --amount "1000 nxUSD" --description "For flood defences"')
  await user.set('ROUND', ADDRESS, await user.type('nexus round list'))
  const offered = await user.type('as CLERK; nexus residents credits $ROUND --each 5 --worth "25 nxUSD" --yes --json')
  await user.set('CREDITS', /"credits": *"(0x\w{40})"/, offered)
  await decide(user, 'spend --to $CREDITS --amount "750 nxUSD" --description "Credits for all residents"')
  for (const { name, dossier } of projects) {
    user.write(`${name}.md`, dossier)
    await user.type(
      `as ${name.toUpperCase()}; nexus round apply $ROUND --dossier ${name}.md --uri https://delta.example/${name} --yes`,
    )
  }
  await decide(
    user,
    'review $ROUND --accept $DYKE $PUMPS --reject $VILLA --description "The wall protects only one house"',
  )
}

/** Three of the six residents vote. */
export async function castBallots(user: User): Promise<void> {
  const codes = [...user.read('letters.html').matchAll(/<code>(.*?)</g)].map(([, code]) => code)
  for (const [n, choices] of ['0=1', '0=1', '0=1 1=1'].entries())
    await user.type(
      `as ${RESIDENTS[n]?.toUpperCase()}; nexus residents vote $ROUND ${choices} --code ${codes[n]} --yes`,
    )
}
