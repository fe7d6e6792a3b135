/** The committees that open decisions would announce. Such a decision can be executed only once all its members have a bond. */
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { BondLedger } from '@nexus/staking/operator-bonds/ledger'
import type { BondPayer } from '@nexus/staking/operator-bonds/payers'
import { readBondTerms, readCommitteeId } from '@nexus/staking/operator-bonds/terms'
import { type Address, decodeFunctionData, type Hex, isAddressEqual } from 'viem'
import type { Call } from '../call.ts'
import { classNames } from '../class-table.ts'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import { stateNames } from '../decision.ts'
import { type Opened, readOpened, ruleOf } from '../decisions.ts'
import { readProposedPayers } from './payers.ts'
import { readNoticeSeconds } from './start.ts'

/** Times are unix seconds. */
export interface ProposedCommittee {
  decision: Opened
  state: 'open' | 'passed' | 'ready'
  /** Null on a network without bonds. */
  committeeId: Hex | null
  members: { operator: Address; needsBond: boolean }[]
  /** Of the bonds that are posted. */
  payers: BondPayer[]
  quorum: number
  activeFrom: number
  /** Null until the decision has passed. */
  readyAt: number | null
  /** The last time to execute it, and so to post a bond. */
  executeBy: number
  /** The start is so near that no execution can come in time. */
  isTooLate: boolean
}

function decodeAnnouncement({ manifest }: GovernedNetwork, { to, data }: Call) {
  const { operatorBonds, registry } = manifest
  if (!isAddressEqual(to, operatorBonds ?? registry)) return undefined
  try {
    const { functionName, args } = decodeFunctionData({ abi: [...evidenceBondsAbi, ...evidenceRegistryAbi], data })
    if (functionName === 'announce' && operatorBonds) return args
    if (functionName !== 'announceConfiguration' || operatorBonds) return undefined
    return [args[0], args[1], args[2], 0n, args[3]] as const
  } catch {
    return undefined // a seat can propose any bytes
  }
}

/** Oldest first. @param decisionId only this one */
export async function listProposedCommittees(
  network: GovernedNetwork,
  { bonds, committees }: BondLedger,
  now: number,
  decisionId?: Hex,
): Promise<ProposedCommittee[]> {
  const { client, manifest } = network
  if (!manifest.governance) return []
  const nvm = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  const found = (await readOpened(network, decisionId)).map(async (decision): Promise<ProposedCommittee[]> => {
    const announced = decision.proposal.calls.map(call => decodeAnnouncement(network, call)).find(Boolean)
    if (!announced) return []
    const [operators, keys, quorum, number, activeFrom] = announced
    const isFirst = committees.length === 0
    if (activeFrom < now && !isFirst && !decisionId) return []
    const standing = await client.readContract({ ...nvm, functionName: 'decisionOf', args: [decision.id] })
    const state = stateNames[standing.state]
    if (state !== 'open' && state !== 'passed' && state !== 'ready') return []
    const [committeeId, terms, noticeSeconds, rule] = await Promise.all([
      manifest.operatorBonds ? readCommitteeId(network, [operators, keys, quorum, number]) : null,
      manifest.operatorBonds ? readBondTerms(network) : null,
      readNoticeSeconds(network),
      ruleOf(network, classNames[standing.actionClass] ?? 'constitutional'),
    ])
    const own = bonds.filter(bond => bond.committeeId === committeeId)
    if (own.some(({ version }) => version !== undefined)) return [] // another decision has announced it
    const expiresAt = standing.expiresAt + (state === 'open' ? rule.delaySeconds + rule.graceSeconds : 0)
    const executeBy = isFirst ? expiresAt : Math.min(expiresAt, activeFrom - noticeSeconds)
    const readyAt = standing.readyAt || null
    const hasBond = (operator: Address) => own.some(bond => bond.operator === operator && bond.state === 'posted')
    const members = operators.map(operator => ({
      operator,
      needsBond: Boolean(terms?.bondAssets) && !hasBond(operator),
    }))
    const isTooLate = Math.max(now, readyAt ?? now + rule.delaySeconds) > executeBy
    const payers = await readProposedPayers(network, { bonds: own.length > 0 ? bonds : [] }, [
      operators,
      keys,
      quorum,
      number,
    ])
    return [{ decision, state, committeeId, members, payers, quorum, activeFrom, readyAt, executeBy, isTooLate }]
  })
  return (await Promise.all(found)).flat()
}
