import { amountText } from '@nexus/actions/asset'
import { approveCall } from '@nexus/chain/token'
import type { Registration } from '@nexus/evidence/relayer/operator/registration'
import { leastQuorum } from '@nexus/kit/report'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { committeeOf } from '@nexus/runtime/network/committee'
import { bondStates } from '@nexus/staking/committee/committees'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { listBondPayers } from '@nexus/staking/operator-bonds/payers'
import { readBondTerms, readCommitteeId, requireBonds } from '@nexus/staking/operator-bonds/terms'
import { toJson } from '../folder.ts'
import { type Item, planFile, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { planAnnouncementCalls, planNoAnnouncement } from './announcement.ts'

const BOND_GAS = 200_000n
const COMMITTEE_FILE = 'committee.json'

/**
 * The committee of the file. Its number is the version that it will have, unless the file sets one, so its bonds are found again after any interruption.
 * @returns undefined while a contract or a key is missing
 */
export async function readWantedCommittee(world: World) {
  const { own, partners, latest, contracts, file } = world
  const members: Registration[] = [...own.flatMap(one => one.registration ?? []), ...partners.map(({ card }) => card)]
  if (contracts || members.length === 0 || members.length < file.operators.length) return undefined
  members.sort((a, b) => (a.operator < b.operator ? -1 : 1))
  const args = committeeOf(members, file.committeeNumber ?? (latest?.version ?? 0) + 1)
  const isAnnounced = `${args[0]}` === `${latest?.operators}` && `${args[1]}` === `${latest?.pqKeyHashes}`
  return { members, args, isAnnounced, id: await readCommitteeId(world, args) }
}
type Wanted = Awaited<ReturnType<typeof readWantedCommittee>>

const listMembers = ({ own, partners, slashed }: World) =>
  [
    ...own.map(({ name, registration }) => ({ name, operator: registration?.operator, isOurs: true })),
    ...partners.map(({ card, sponsored }) => ({
      name: `"${card.organisation}"`,
      operator: card.operator,
      isOurs: sponsored,
    })),
  ].map(member => ({ ...member, isSlashed: slashed.has(member.operator ?? '') }))

/** The members without a bond for the wanted committee. */
export async function listUnbonded(world: World, wanted: Wanted) {
  if (wanted?.isAnnounced || world.bondAssets === 0n) return []
  const members = listMembers(world)
  const bonds = await Promise.all(
    members.map(
      ({ operator }) =>
        wanted &&
        operator &&
        world.client.readContract({ ...requireBonds(world), functionName: 'bondOf', args: [wanted.id, operator] }),
    ),
  )
  return members.filter((_, n) => bondStates[bonds[n]?.state ?? 0] !== 'posted')
}

/** Names the payer of each bond that is posted for the wanted committee. `refusals` hold its announcement up. */
export async function checkPayers(world: World, wanted: Wanted) {
  const { file, manifest, otherAdmins } = world
  const found = { paid: [] as string[], refusals: [] as Item[] }
  if (!wanted || wanted.isAnnounced || world.bondAssets === 0n) return found
  const { bonds } = await readBondLedger(world)
  const accepted = [file.admin, ...otherAdmins, manifest.governance?.safe, ...(file.bondPayers ?? [])]
  const committee = { committeeId: wanted.id, operators: wanted.args[0] }
  for (const { operator, payer, isKnown } of listBondPayers(bonds, committee, accepted)) {
    const { name = operator } = listMembers(world).find(one => one.operator === operator) ?? {}
    found.paid.push(`the bond of ${name} paid by ${payer}`)
    if (isKnown) continue
    const problem = `the bond of ${name} was paid by ${payer}, who could end the committee by giving notice. If you trust that account, add it to "bondPayers". Otherwise set "committeeNumber": ${wanted.args[3] + 1n}, and all bonds are posted anew`
    found.refusals.push(wait(`the new committee is not announced: ${problem}`))
  }
  return found
}

export const planCommittee: Step = async world => [...listFaults(world), ...(await planSuccessor(world))]

/** A closed committee is never announced again unchanged: its keys may be stolen, and would lose the next bonds too. */
function listFaults(world: World): Item[] {
  const { inForce, latest } = world
  const faults = listMembers(world)
    .filter(({ isSlashed }) => isSlashed)
    .map(({ name }) => warning(`${name} has lost a bond: find out why, and replace it in "operators"`))
  if (!inForce?.isClosed) return faults
  const remedy = latest?.isClosed
    ? '. That needs other "operators" in place of those that signed falsely or gave notice'
    : ''
  return [
    warning(`committee ${inForce.version} is closed, so no evidence is anchored until a new one takes over${remedy}`),
    ...faults,
  ]
}

async function planSuccessor(world: World): Promise<Item[]> {
  const { latest, now, asset, bondAssets, folder } = world
  const wanted = await readWantedCommittee(world)
  if (wanted?.isAnnounced) {
    const waits =
      latest && latest.activeFrom > now
        ? [
            wait(
              `the new committee takes over at ${formatUtcSeconds(latest.activeFrom)}. Apply again then, to retire your operators that left`,
            ),
          ]
        : []
    return [...planNoAnnouncement(world), ...waits]
  }
  if (!wanted && !world.hasNode) return [wait("the new committee needs keys: apply on the node's machine first")]
  if (world.awaitsPowers) return [wait(`the new committee waits until ${world.file.admin} has the powers`)]
  const { paid, refusals } = await checkPayers(world, wanted)
  if (refusals.length > 0) return [...planNoAnnouncement(world), ...refusals]
  const unbonded = await listUnbonded(world, wanted)
  const barred = unbonded.filter(({ isOurs, isSlashed }) => isOurs && isSlashed)
  if (barred.length > 0)
    return [
      ...planNoAnnouncement(world),
      ...barred.map(({ name }) =>
        wait(`the new committee waits until you replace ${name}: apply posts no bond for a key that has lost one`),
      ),
    ]
  const theirs = unbonded.filter(({ isOurs }) => !isOurs)
  const bond = amountText(bondAssets, asset)
  const number = wanted?.args[3] ?? (latest?.version ?? 0) + 1
  // A posted bond is locked for a month. So ours come last.
  if (theirs.length > 0)
    return [
      ...planNoAnnouncement(world),
      ...planFile(folder, COMMITTEE_FILE, toJson(wanted?.members ?? [])),
      ...theirs.map(({ name, operator }) =>
        wait(
          `${name} gets ${COMMITTEE_FILE} from you, and posts its bond of ${bond}: nexus operator bond ${COMMITTEE_FILE} --number ${number} --operator ${operator}`,
        ),
      ),
      wait(
        `then apply again. It posts your bonds for the new committee, ${amountText(bondAssets * BigInt(unbonded.length - theirs.length), asset)} in all, and announces it`,
      ),
    ]
  return [...planPosts(world, wanted, unbonded), ...(await planAnnouncement(world, wanted, paid))]
}

/** Has the admin post the bonds of these members. */
export function planPosts(world: World, wanted: Wanted, unbonded: ReturnType<typeof listMembers>): Item[] {
  const { asset, bondAssets } = world
  const bond = amountText(bondAssets, asset)
  const bonds = requireBonds(world)
  return unbonded.map(
    ({ name, operator }): Item => ({
      kind: 'change',
      text: `post ${operator && world.serving.has(operator) ? 'a second' : 'a'} bond of ${bond} for ${name}`,
      gas: BOND_GAS,
      assets: bondAssets,
      from: world.file.admin,
      calls: async () => [
        {
          label: 'approve the bond',
          ...approveCall(asset.address, bonds.address, bondAssets),
        },
        { ...bonds, label: `post the bond of ${name}`, functionName: 'post', args: [wanted?.id, operator] },
      ],
    }),
  )
}

async function planAnnouncement(world: World, wanted: Wanted, paid: readonly string[]): Promise<Item[]> {
  const { file, folder, inForce, latest, own, partners } = world
  const size = file.operators.length
  const staying = [...own.map(one => one.registration?.operator), ...partners.map(({ card }) => card.operator)]
  const leavers = (inForce?.operators ?? []).filter(one => !staying.includes(one))
  const joiners = partners.filter(({ card }) => !inForce?.operators.includes(card.operator))
  const parts = [
    `announce a committee of ${size} operators, of whom ${leastQuorum(size)} must sign`,
    ...joiners.map(({ card }) => `with ${card.operator} at ${card.url}, which calls itself "${card.organisation}"`),
    ...leavers.map(one => `without ${Object.entries(folder.lock.keys).find(([, key]) => key === one)?.[0] ?? one}`),
    ...paid.map(text => `with ${text}`),
  ]
  const { items, startsAt } = await planAnnouncementCalls(world, {
    text: parts.join(', '),
    subject: wanted?.id ?? '',
    args: wanted?.args ?? [],
    isUrgent: leavers.length > 0,
  })
  if (!inForce) return items
  const { liabilitySeconds } = await readBondTerms(world)
  const meanwhile = inForce.isClosed ? '' : '. The present one signs until then'
  items.push(wait(`the new committee takes over at about ${formatUtcSeconds(startsAt)}${meanwhile}`))
  if (latest && latest.version !== inForce.version)
    items.push(
      warning(
        `this replaces committee ${latest.version}, which has not started. Its bonds are not reused, and stay locked until ${formatUtcSeconds(latest.activeFrom + liabilitySeconds)} or later`,
      ),
    )
  if (world.bondAssets > 0n && !inForce.isClosed)
    items.push(
      wait(
        `the first bonds return ${durationText(liabilitySeconds)} later, at about ${formatUtcSeconds(startsAt + liabilitySeconds)}`,
      ),
    )
  if (own.length === 0)
    items.push(warning('you will run no operator, and so no observatory: make sure that partners do'))
  return items
}
