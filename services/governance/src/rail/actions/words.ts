/** Says in words what the calls of a rail do. The sentences hold no text of a proposer. */

import { amountText, type Unit } from '@nexus/actions/asset'
import { readPosting } from '@nexus/actions/posting'
import { listGenerations } from '@nexus/chain/generations'
import { decodeLayerId } from '@nexus/cover/onchain/facilities/layers'
import { describeFacility, isFacility } from '@nexus/cover/onchain/facilities/read'
import { coverIdOf, coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { GovernedNetwork, RailAddresses } from '../../contracts.ts'
import type { DecodedCall } from '../../decode.ts'
import { readUnit } from '../../money.ts'
import { proposedComponents } from '../../registry/component.ts'
import { forfeitsText, readForfeitsText } from '../../sentences/forfeits.ts'
import { readMilestonesText } from '../../sentences/milestones.ts'
import { hasBudgets, PREMIUM_FEE, readBudget } from '../budget.ts'
import type { Budget, RailRoundTerms } from './action.ts'
import { isRound } from './rounds.ts'

/** Pages translate these by their keys, with the same placeholders. */
export const sentences = {
  spend: 'pay {amount} from the budget to {to}',
  pay: 'pay {amount} from the treasury to {to}, outside the budget',
  setBudget: 'let the rail spend {amount} in all by its own votes',
  setPeriodBudget: 'let the rail spend {amount} every {period} by its own votes',
  setFee: 'ask {percent} % of their premiums from pools that are endorsed from now on',
  enable: 'enable {component}',
  disable: 'disable {component}, which suspends the endorsement of pools that use it',
  linkFeed: 'link a feed to its certified model',
  endorse: 'endorse the pool {pool}, whose seller is {manager}',
  withdrawEndorsement: 'withdraw the endorsement of the pool {pool}',
  acceptPool: 'become the seller of the pool {pool}, who answers its complaints',
  endPool: 'end the sales of the pool {pool}',
  subsidise:
    'give {amount} from the budget to pay {percent} % of each premium of the cover {cover}; {seller} chooses who is insured',
  endSubsidy: 'take back what is left of the subsidy of the cover {cover}',
  fundPlan:
    'deposit {amount} from the budget in the pool {pool}, whose seller is {manager}; what its covers do not pay comes back',
  juniorFacility:
    'deposit {amount} from the budget as junior capital of the facility {facility}; it bears losses first, pays senior capital a coupon of {percent} %, and gets the rest',
  seniorFacility:
    'deposit {amount} from the budget as senior capital of the facility {facility}; it bears losses last, and earns at most {percent} %',
  nextFacility:
    'roll the money of investors with a standing order from the facility {facility} into the facility {next}, after 14 days',
  openRound:
    'open a funding round with {amount} from the budget to match donations; projects apply until {applyUntil}, residents donate from {contributeFrom} to {contributeUntil}; the reviewer is {reviewer}, and the gate {gate}; forfeits go {phrases}',
  openCocmRound:
    'open a funding round with {amount} from the budget to match donations; projects apply until {applyUntil}, residents donate from {contributeFrom} to {contributeUntil}; the reviewer is {reviewer}, and the gate {gate}; forfeits go {phrases}; the cluster match (COCM) shares out {percent} % of the pool, {teller} posts the shares, and {guard} can void them',
  fundRound: 'add {amount} from the budget to the match of the round {round}',
  accept: 'accept the project {applicant} in the round {round}',
  reject: 'reject the project {applicant} in the round {round}',
  disqualify: 'remove project {project} from the round {round}, and refund its donations',
  release: 'release the next milestone of project {project} in the round {round}',
  releaseMatched:
    'release the next milestone of project {project} in the round {round}; its milestones are {milestones}, of which the first needs no vote',
  forfeit: 'give the unreleased match of project {project} in the round {round} {phrases}',
  forfeitMatched:
    'give the unreleased match of project {project} in the round {round} {phrases}; its milestones are {milestones}, of which the first needs no vote',
  joinIndex:
    'join the index {index} with the feed {feed}; covers can then pay on the rail’s values, until {days} days after it leaves',
  leaveIndex: 'leave the index {index}; the feed {feed} still counts for seasons that begin within {days} days',
  admit: 'admit {account} as a member',
  remove: 'remove the member {account}',
} as const

export interface Sentence {
  key: keyof typeof sentences
  values: Readonly<Record<string, string>>
}

export const sentenceText = ({ key, values }: Sentence): string => fillPlaceholders(sentences[key], values)

const NEW_BUDGET = 'a new period begins: what was spent no longer counts, and queued payments can use the new budget'

/** Adds `sentence` and `words` to each call that has them. A call that names a false contract, or a pool that is not open yet, gets a warning instead. */
export const addWords = (
  network: GovernedNetwork,
  rail: RailAddresses,
  calls: readonly DecodedCall[],
): Promise<DecodedCall[]> =>
  Promise.all(
    calls.map(async call => {
      const stranger = await strangerIn(network, call)
      if (stranger) return { ...call, warning: `${stranger} is no contract of this network, and could keep the money` }
      const missing = await missingIn(network, call)
      if (missing) return { ...call, warning: `${missing} does not exist, so nobody can check its terms` }
      const sentence = call.value === 0n ? await sentenceOf(network, rail, call) : undefined
      if (!sentence) return call
      const described = { ...call, sentence, words: sentenceText(sentence) }
      return sentence.key.endsWith('Budget') ? { ...described, warning: NEW_BUDGET } : described
    }),
  )

/** The types of the values follow from the call's function. */
const argumentOf = <T>({ args }: DecodedCall, name: string) => args.find(one => one.name === name)?.value as T

/** The layer of a facility that the treasury deposits in; null for any other call. */
function findFacilityLayer({ manifest }: GovernedNetwork, call: DecodedCall) {
  const facilities = manifest.contracts?.['Facilities']
  if (!facilities || call.contract !== 'RailTreasury' || !call.function?.startsWith('deposit(')) return null
  return isAddressEqual(argumentOf(call, 'pools'), facilities) ? decodeLayerId(argumentOf(call, 'id')) : null
}

async function strangerIn(network: GovernedNetwork, call: DecodedCall): Promise<Address | undefined> {
  if (findFacilityLayer(network, call)) return undefined
  if (call.contract !== 'RailTreasury' && call.contract !== 'RailBook') return undefined
  const all = listGenerations(network.manifest)
  const known = { pools: all.map(one => one.contracts?.['CoverPools']), rounds: all.map(one => one.funding?.factory) }
  for (const [name, addresses] of Object.entries(known)) {
    const named = argumentOf<Address | undefined>(call, name)
    if (named && !addresses.some(address => address && isAddressEqual(named, address))) return named
  }
  const round = argumentOf<Address | undefined>(call, 'round')
  return round && !(await isRound(network, round)) ? round : undefined
}

/** The proposer could open it after the vote, with terms that only the proposer knew. */
async function missingIn(network: GovernedNetwork, call: DecodedCall): Promise<string | undefined> {
  const { client, manifest } = network
  const facility =
    call.contract === 'Facilities'
      ? argumentOf<Address | undefined>(call, 'next')
      : findFacilityLayer(network, call)?.facility
  if (facility) return (await isFacility(network, facility)) ? undefined : `the facility ${facility}`
  if (call.contract !== 'RailTreasury' && call.contract !== 'RailBook') return undefined
  const cover = argumentOf<bigint | undefined>(call, 'coverId')
  const id = cover ?? argumentOf<bigint | undefined>(call, 'poolId') ?? argumentOf<bigint | undefined>(call, 'id')
  if (id === undefined || !argumentOf(call, 'pools')) return undefined
  const poolId = poolIdOf(tokenIdText(id))
  const args = [cover ?? BigInt(coverIdOf(poolId, 0))] as const
  const own = manifest.earlier?.find(one => one.contracts?.['CoverPools'] === argumentOf(call, 'pools')) ?? manifest
  const { offer } = await client.readContract({ ...coverPoolsOf(own), functionName: 'coverOf', args })
  if (offer.to > 0) return undefined
  return cover === undefined ? `the pool ${poolId}` : `the cover ${tokenIdText(cover)}`
}

const BASE_UNITS: Unit = { symbol: 'base units', decimals: 0 }

async function sentenceOf(
  network: GovernedNetwork,
  rail: RailAddresses,
  call: DecodedCall,
): Promise<Sentence | undefined> {
  const { client, manifest } = network
  const arg = <T = string>(name: string) => argumentOf<T>(call, name)
  const id = (name: string) => tokenIdText(arg<bigint>(name))
  const amount = async () => amountText(arg('assets'), (await readBudget(network, rail))?.asset ?? BASE_UNITS)
  const party = (account: Address) => (isAddressEqual(account, rail.timelock) ? 'the rail' : account)
  function payee(): string {
    const to = arg<Address>('to')
    if (isAddressEqual(to, rail.treasury)) return 'RailTreasury'
    return isAddressEqual(to, rail.timelock) ? 'RailTimelock' : to
  }
  const managerOf = async (pool: Hex) =>
    party(
      (await client.readContract({ ...coverPoolsOf(manifest), functionName: 'poolOf', args: [BigInt(pool)] })).manager,
    )
  const ofProject = () => ({ project: `${arg('projectId')}`, round: call.to })
  async function withMilestones(key: 'release' | 'forfeit', values: Sentence['values']): Promise<Sentence> {
    const milestones = await readMilestonesText(network, call.to, arg<number>('projectId'))
    return milestones ? { key: `${key}Matched`, values: { ...values, milestones } } : { key, values }
  }

  switch (`${call.contract}.${call.function?.split('(')[0]}`) {
    case 'RailTreasury.spend':
      return { key: 'spend', values: { amount: await amount(), to: payee() } }
    case 'RailTreasury.pay': {
      if (BigInt(arg('token')) === 0n) return undefined
      const unit = await readUnit(network, arg('token'))
      return { key: 'pay', values: { amount: amountText(arg('assets'), unit), to: payee() } }
    }
    case 'RailTreasury.setBudget':
      return budgetSentence(network, arg('budget'))
    case 'RailTreasury.subsidise': {
      const args = [arg<bigint>('coverId')] as const
      const { subsidy } = await client.readContract({ ...coverPoolsOf(manifest), functionName: 'coverLedgerOf', args })
      const percent = `${subsidy.bps / 100}`
      return {
        key: 'subsidise',
        values: { amount: await amount(), percent, cover: id('coverId'), seller: arg('seller') },
      }
    }
    case 'RailTreasury.endSubsidy':
      return { key: 'endSubsidy', values: { cover: id('coverId') } }
    case 'Facilities.nameNext':
      return { key: 'nextFacility', values: { facility: arg('facility'), next: arg('next') } }
    case 'RailTreasury.deposit': {
      const joined = findFacilityLayer(network, call)
      if (joined) {
        const { facility, couponBps } = await describeFacility(network, joined.facility)
        return {
          key: `${joined.layer}Facility`,
          values: { amount: await amount(), facility, percent: `${couponBps / 100}` },
        }
      }
      const pool = poolIdOf(id('id'))
      return { key: 'fundPlan', values: { amount: await amount(), pool, manager: await managerOf(pool) } }
    }
    case 'RailTreasury.openRound': {
      const { applyUntil, contributeFrom, contributeUntil, reviewer, gate } = arg<RailRoundTerms>('terms')
      const values = {
        amount: await amount(),
        applyUntil: formatUtcSeconds(applyUntil),
        contributeFrom: formatUtcSeconds(contributeFrom),
        contributeUntil: formatUtcSeconds(contributeUntil),
        reviewer: party(reviewer),
        gate,
        phrases: forfeitsText(arg<RailRoundTerms>('terms').capBps),
      }
      const { results, postedParameter } = arg<RailRoundTerms>('terms')
      const posting = await readPosting(client, results)
      if (!posting) return { key: 'openRound', values }
      const percent = `${Math.min(Number(postedParameter) / 100, 100)}`
      const parties = { teller: party(posting.teller), guard: party(posting.guard) }
      return { key: 'openCocmRound', values: { ...values, percent, ...parties } }
    }
    case 'RailTreasury.fundRound':
      return { key: 'fundRound', values: { amount: await amount(), round: arg('round') } }
    case 'RailBook.setFee':
      if (arg('kind') !== PREMIUM_FEE || !(await hasBudgets(network))) return undefined
      return { key: 'setFee', values: { percent: `${arg<number>('bps') / 100}` } }
    case 'RailBook.enablePack':
      return { key: 'enable', values: { component: await componentText(network, arg('componentId')) } }
    case 'RailBook.disablePack':
      return { key: 'disable', values: { component: await componentText(network, arg('componentId')) } }
    case 'RailBook.endorse':
      return { key: 'endorse', values: { pool: id('poolId'), manager: await managerOf(id('poolId')) } }
    case 'RailBook.withdrawEndorsement':
      return { key: 'withdrawEndorsement', values: { pool: id('poolId') } }
    case 'ComponentRegistry.linkFeed':
      return { key: 'linkFeed', values: {} }
    case 'CoverPools.accept':
      return { key: 'acceptPool', values: { pool: id('poolId') } }
    case 'CoverPools.end':
      return { key: 'endPool', values: { pool: id('poolId') } }
    case 'QuadraticRound.review':
      return {
        key: arg<boolean>('accepted') ? 'accept' : 'reject',
        values: { applicant: arg('applicant'), round: call.to },
      }
    case 'QuadraticRound.disqualify':
      return { key: 'disqualify', values: ofProject() }
    case 'QuadraticRound.release':
      return withMilestones('release', ofProject())
    case 'QuadraticRound.forfeit':
      return withMilestones('forfeit', { ...ofProject(), phrases: await readForfeitsText(network, call.to) })
    case 'EAS.attest':
    case 'EAS.revoke':
      return (await import('./indices.ts')).describeIndexCall(network, rail, call)
    case 'RailMembership.admit':
      return { key: 'admit', values: { account: arg('account') } }
    case 'RailMembership.remove':
      return { key: 'remove', values: { account: arg('account') } }
    default:
      return undefined
  }
}

export async function budgetSentence(
  network: GovernedNetwork,
  { asset, assets, periodSeconds }: Budget,
): Promise<Sentence> {
  const amount = amountText(assets, await readUnit(network, asset))
  if (periodSeconds === 0) return { key: 'setBudget', values: { amount } }
  return { key: 'setPeriodBudget', values: { amount, period: durationText(periodSeconds) } }
}

/** Anybody can publish a component under any name, so the ID stays, and only a plain name is shown. */
export async function componentText(network: GovernedNetwork, componentId: Hex): Promise<string> {
  const found = (network.manifest.registries ? await proposedComponents(network) : []).find(
    one => one.componentId === componentId,
  )
  return found && /^[\w.-]{1,32}$/.test(found.name)
    ? `${found.kind} ${found.name}@${found.version} (${componentId})`
    : componentId
}
