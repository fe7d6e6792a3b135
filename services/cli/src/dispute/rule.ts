import { readSigningCommittee } from '@nexus/governance/disputes/committee-holds'
import { type Overruling, prepareOverruling } from '@nexus/governance/disputes/overruling'
import { readDisputeReport } from '@nexus/governance/disputes/report'
import { prepareFinding, prepareHoldDismissal, toFinding } from '@nexus/governance/disputes/ruling-calls'
import { inputError, NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { slashingRows } from './slashing-text.ts'
import { withSubject } from './subject.ts'
import { disputeRows } from './words.ts'

const FAULT: Row = [
  'fault',
  'the committee is closed, and a keeper or `nexus operator accuse` takes the signers’ bonds',
]

const headings = {
  uphold: ['Rule that evidence is upheld', 'upheld'],
  void: ['Rule that evidence is void', 'void'],
  voidAndSlash: ['Rule that evidence is void', 'void'],
  slash: ['Rule that signing evidence was a fault', 'fault'],
} as const

/** @throws NexusError `usage`, `not-disputed`, `for-a-panel`, `no-finding` */
export async function planRuling(
  network: CommandNetwork,
  aepId: Hex,
  reasonHash: Hex,
  ruling: { void?: true; uphold?: true; fault?: true; dismissHold?: Address | undefined; overrule?: true; all?: true },
): Promise<NamedPlan> {
  const isVoid = ruling.void === true
  const isFault = ruling.fault === true
  if (ruling.overrule) {
    if (isVoid || isFault || ruling.uphold || ruling.dismissHold)
      throw inputError('usage', '--overrule is a ruling of its own: leave out the others')
    return planOverruling(network, { aepId, isAll: ruling.all === true, reasonHash })
  }
  if (ruling.all) throw inputError('usage', '--all needs --overrule')
  if (ruling.dismissHold) {
    if (isVoid || ruling.uphold)
      throw inputError('usage', '--dismiss-hold is a ruling of its own: leave out --void and --uphold')
    return planDismissal(network, aepId, { operator: ruling.dismissHold, isFault, reasonHash })
  }
  if (isFault && ruling.uphold)
    throw inputError('usage', 'evidence that is upheld is no fault: give --fault or --uphold')
  if (!isFault && isVoid === (ruling.uphold === true))
    throw inputError('usage', 'say how the dispute is decided: give either --void or --uphold')
  const finding = toFinding({ isVoid, isFault })
  const { calls, dispute } = await withChainErrors(() => prepareFinding(network, { aepId, finding, reasonHash }))
  const [title, name] = headings[finding]
  const lines: Row[] = dispute ? disputeRows(await withSubject(network, dispute)) : [['pack', aepId]]
  if (isFault) lines.push(FAULT, ...(await readSlashingRows(network, aepId)))
  return { title, calls, effects: { aepId, ruling: name, reasonHash }, rows: lines }
}

/** An unknown pack has no forecast. The contract refuses it, unless `--later` asks for the calls all the same. */
async function readSlashingRows(network: CommandNetwork, aepId: Hex): Promise<Row[]> {
  try {
    return slashingRows(await withChainErrors(() => readDisputeReport(network, aepId)))
  } catch (error) {
    if (error instanceof NexusError && error.code === 'no-such-evidence') return []
    throw error
  }
}

async function planOverruling(network: CommandNetwork, overruling: Overruling): Promise<NamedPlan> {
  const { aepId, isAll, reasonHash } = overruling
  const { call, finding } = await withChainErrors(() => prepareOverruling(network, overruling))
  const { configVersion, executableAt } = finding
  return {
    title: isAll ? `Overrule all waiting findings against committee ${configVersion}` : 'Overrule a panel’s finding',
    calls: [call],
    effects: { aepId, ruling: isAll ? 'all overruled' : 'overruled', configVersion, reasonHash },
    rows: [
      ['pack', aepId],
      ['effect', 'the signers keep their bonds, and findings no longer hold their committee. The pack stays void'],
      ['possible', `until somebody executes the finding, which anyone can from ${formatUtcSeconds(executableAt)}`],
    ],
  }
}

async function planDismissal(
  network: CommandNetwork,
  aepId: Hex,
  { operator, isFault, reasonHash }: { operator: Address; isFault: boolean; reasonHash: Hex },
): Promise<NamedPlan> {
  const { configVersion } = await withChainErrors(() => readSigningCommittee(network, aepId))
  return {
    title: `Lift a hold on committee ${configVersion}`,
    calls: [prepareHoldDismissal(network, { configVersion, operator, isFault }, reasonHash)],
    effects: { aepId, ruling: 'hold dismissed', configVersion, operator, isFault, reasonHash },
    rows: [['operator', `${operator} ${isFault ? 'loses' : 'keeps'} its bond`]],
  }
}
