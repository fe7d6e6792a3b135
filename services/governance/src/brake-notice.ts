/** What pages and commands say of a brake that is on. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { type Brake, brakeAbi, findBrakeContract } from '@nexus/cover/onchain/brake'
import { textIn } from '@nexus/kit/published-text'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToString, isAddressEqual, parseAbi } from 'viem'

export interface BrakeReason {
  /** Null if no decision of the NVM set the brake. */
  decisionId: Hex | null
  /** The proposer's or the admin's own words. Null if they are not on chain. */
  untrustedReason: string | null
}

interface Place {
  blockNumber: bigint
  transactionHash: Hex
  logIndex: number
}

const documentAbi = parseAbi(['event DocumentPublished(bytes32 indexed documentHash, bytes document)'])
const NO_REASON: BrakeReason = { decisionId: null, untrustedReason: null }

/** Anyone can add logs around a transaction's own, so only the last one before the brake's counts. */
const lastBefore = <T extends Place>(logs: readonly T[], place: Place): T | undefined =>
  logs.findLast(log => log.transactionHash === place.transactionHash && log.logIndex < place.logIndex)

const inBlock = ({ blockNumber }: Place) => ({ fromBlock: blockNumber, toBlock: blockNumber, strict: true }) as const

/** The reason of the latest pause, extension or end. */
export const readBrakeReason = (network: Readable, brake: Brake): Promise<BrakeReason> =>
  withChainErrors(async () => {
    const { client, manifest } = network
    const wanted = { address: brake.contract, abi: brakeAbi, fromBlock: BigInt(manifest.deployedAtBlock) }
    const last = (await readEvents(client, { ...wanted, strict: true } as const)).at(-1)
    if (!last) return NO_REASON
    if (isAddressEqual(last.args.by, manifest.accessManager)) return readAdminReason(network, last)
    return readDecisionReason(network, last, brake.contract)
  })

async function readAdminReason(network: Readable, place: Place): Promise<BrakeReason> {
  const address = await findBrakeContract(network, 'pools')
  if (!address) return NO_REASON
  const documents = await readEvents(network.client, { address, abi: documentAbi, ...inBlock(place) } as const)
  const document = lastBefore(documents, place)?.args.document
  return { decisionId: null, untrustedReason: document ? hexToString(document) : null }
}

async function readDecisionReason({ client, manifest }: Readable, place: Place, target: Address): Promise<BrakeReason> {
  if (!manifest.governance) return NO_REASON
  const nvm = { address: manifest.governance.nvm, abi: nexusValidationModuleAbi } as const
  const executed = await readEvents(client, { ...nvm, eventName: 'DecisionExecuted', ...inBlock(place) } as const)
  const id = lastBefore(executed, place)?.args.id
  if (!id) return NO_REASON
  const [opened] = await readEvents(client, {
    ...nvm,
    eventName: 'DecisionOpened',
    args: { id },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const)
  const proposal = opened?.args.proposal
  // A call can be nested in a batch, so its target is looked for in the data too.
  const name = target.slice(2).toLowerCase()
  if (!proposal?.calls.some(({ to, data }) => `${to}${data}`.toLowerCase().includes(name))) return NO_REASON
  return { decisionId: id, untrustedReason: textIn(proposal.rationaleURI, proposal.rationaleHash) }
}
