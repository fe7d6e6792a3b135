/** Gives each call its sentence. A call that has none gets a warning from effects/from-arguments.ts. failed-request.ts says what throws. */

import { readPosting } from '@nexus/actions/posting'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { easAbi } from '@nexus/chain/eas'
import { type Address, type Hex, isAddressEqual, parseAbi, zeroAddress } from 'viem'
import type { Call } from '../call.ts'
import { functionCalled } from '../call-data.ts'
import {
  contractsOf,
  type GovernedNetwork,
  type Named,
  type Rail,
  type RailAddresses,
  railContracts,
} from '../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../decode.ts'
import { withCarried } from '../effects/from-arguments.ts'
import { namesOf } from '../effects/names.ts'
import { throwIfRequestFailed } from '../failed-request.ts'
import { senderInside } from '../money.ts'
import { recoveryAbi } from '../officers/recovery.ts'
import { isRound } from '../rail/actions/rounds.ts'
import { addWords } from '../rail/actions/words.ts'
import { createdProposals, listRails } from '../rail/list.ts'
import { type CallContext, fillSentence, findArgument, type Proposer } from './fill.ts'
import { draftSentence } from './table.ts'

/** The NVM can hold the offices of a rail, such as that of a round's reviewer. */
const NO_RAIL: RailAddresses = {
  governor: zeroAddress,
  timelock: zeroAddress,
  membership: zeroAddress,
  treasury: zeroAddress,
}

const councilAbi = parseAbi(['function setClerk(address clerk_)'])

/** A vote in another rail can be about further votes. Each costs requests. */
const MAX_OTHER_PROPOSALS = 16

export async function explainCalls(
  network: GovernedNetwork,
  calls: readonly DecodedCall[],
  proposer: Proposer,
  budget = { proposals: MAX_OTHER_PROPOSALS },
): Promise<DecodedCall[]> {
  const listed = contractsOf(network.manifest, proposer.rail)
  const { rails, contracts } = await findUnlisted(network, listed, calls)
  const names = namesOf([...contracts, ...listed])

  async function withSentence(plain: DecodedCall, payer: Address | undefined): Promise<DecodedCall> {
    const [call = plain] = await addWords(network, proposer.rail ?? NO_RAIL, [plain])
    // The function's ABI gives each argument its type.
    const context: CallContext = {
      ...proposer,
      network,
      names,
      call,
      payer,
      arg: <T>(name: string) => findArgument(call, name) as T,
    }
    const draft = await draftSentence(context)
    if (!draft) return call
    const explained = await fillSentence(context, draft)
    const rail = rails.find(({ governor }) => governor === call.to && governor !== proposer.rail?.governor)
    if (!rail) return explained
    const content = budget.proposals-- > 0 ? await findContent(context, rail) : undefined
    if (!content) return call
    const decoded = await decodeCalls(asRailReads(network.manifest, rail), content)
    return { ...explained, consentsTo: await explainCalls(network, decoded, { rail }, budget) }
  }

  async function explain(given: DecodedCall, payer: Address | undefined): Promise<DecodedCall> {
    const [again] = given.contract ? [] : await decodeCalls({ contracts, kindOf: async () => 'plain' }, [given])
    const named = again?.contract ? again : given
    const carried = named.carries?.map(one => explain(one, senderInside(named, payer)))
    const call = carried ? { ...named, carries: await Promise.all(carried) } : named
    // Of the functions with a sentence, only carriers take a value.
    if (call.words || (call.value > 0n && !call.carries)) return call
    return withSentence(call, payer).catch(error => {
      throwIfRequestFailed(error)
      return call
    })
  }
  const sender = proposer.rail?.timelock ?? network.manifest.governance?.safe
  return Promise.all(calls.map(call => explain(call, sender)))
}

/** Rounds and rails are not in the manifest: their factories know them. Another rail's contracts go by its number, as `RailGovernor:3`. */
export async function findUnlisted(network: GovernedNetwork, listed: readonly Named[], calls: readonly DecodedCall[]) {
  const targets = calls
    .flatMap(withCarried)
    .flatMap(call => [call.to, (findArgument(call, 'target') as Address | undefined) ?? call.to])
  const unknown = [...new Set(targets)].filter(target => !listed.some(({ address }) => address === target))
  const rails = unknown.length > 0 ? await listRails(network) : []
  const contracts = rails.flatMap(rail => railContracts(rail, `:${rail.id}`))
  const attestations = unknown.find(
    address =>
      isAddressEqual(address, network.manifest.funding?.attestations ?? zeroAddress) && address !== zeroAddress,
  )
  if (attestations) contracts.push({ name: 'EAS', address: attestations, abi: easAbi })
  for (const address of unknown)
    if (await isRound(network, address)) contracts.push({ name: 'QuadraticRound', address, abi: quadraticRoundAbi })
  for (const { to: address, data } of calls.flatMap(withCarried))
    if (
      unknown.includes(address) &&
      functionCalled(tellerResultsAbi, data) &&
      (await readPosting(network.client, address))
    )
      contracts.push({ name: 'TellerResults', address, abi: tellerResultsAbi })
  // No factory vouches for these. The sentence of a register says so, and that of a timelock asks its Safe.
  for (const { to: address, data } of calls.flatMap(withCarried))
    for (const [name, abi] of Object.entries({ ResidentRegister: councilAbi, TimelockController: recoveryAbi }))
      if (unknown.includes(address) && !contracts.some(one => one.address === address) && functionCalled(abi, data))
        contracts.push({ name: `${name}:${address}`, address, abi })
  return { rails, contracts }
}

/** The calls of the proposal that a call to another rail's governor is about. */
async function findContent({ network, arg }: CallContext, rail: Rail): Promise<readonly Call[] | undefined> {
  const proposalId = arg<bigint | undefined>('proposalId')
  if (proposalId !== undefined) return (await createdProposals(network, rail, proposalId))[0]?.calls
  return arg<Address[]>('targets').map((to, n) => ({
    to,
    value: arg<bigint[]>('values')[n] ?? 0n,
    data: arg<Hex[]>('calldatas')[n] ?? '0x',
  }))
}
