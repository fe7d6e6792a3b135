import { findSold } from '@nexus/cover/legacy/sold'
import { amountText } from '@nexus/cover/onchain/asset'
import { readHistory } from '@nexus/cover/onchain/history'
import type { AnchoredPack } from '@nexus/cover/terms/covers/expected'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { type Address, type Hex, zeroHash } from 'viem'
import { withWrite } from '../../shared/act.ts'
import { act, type RecordCall, type RecordPlan, type WriteOptions } from '../../shared/act-by-role.ts'
import { withExample } from '../../shared/example.ts'
import { type Network, reading } from '../../shared/network.ts'
import { parsePolicyId } from '../../shared/suite.ts'
import { bondsOf, bondTerms, evidenceBondsOf } from './contract.ts'
import { harmedCover, harmedPolicy, planHarm, planned } from './harm.ts'

/** Of an anchor's flags: a ruling upheld it. */
const UPHELD = 8

export const claim = (): Command =>
  withExample(
    withWrite(new Command('claim'))
      .description(
        'Claim what false evidence cost a policy or a cover from the bonds of the operators who signed it. Run it once to report the loss, and again after the date that it prints, to have it paid. Anyone can do this for the holder.',
      )
      .argument('<policy>', 'ID of the policy or cover')
      .action((text: string, options: WriteOptions) => act(options, network => plan(network, parsePolicyId(text)))),
    'operator claim 902691613035822054145296129169675678284256974150106 --rpc $RPC_URL --key-env PRIVATE_KEY',
  )

async function plan(network: Network, policyId: bigint): Promise<RecordPlan> {
  const { client } = network
  const bonds = bondsOf(network)
  const { asset } = await bondTerms(network)
  const evidenceBonds = evidenceBondsOf(network)
  const cover = evidenceBonds && (await harmedCover(network, policyId))
  if (cover) return planHarm(network, evidenceBonds, cover, asset)
  const { book, windows } = await evidenceOf(network, policyId)
  if (evidenceBonds?.compensation)
    return planHarm(network, evidenceBonds, harmedPolicy(policyId, evidenceBonds.compensation, windows), asset)
  const loss = await reading(() => client.readContract({ ...bonds, functionName: 'lossOf', args: [book, policyId] }))
  if (loss.isPaid) throw inputError('already-paid', `policy ${policyId} was compensated already`, { policyId })
  if (loss.assets === 0n) {
    const corrections = await Promise.all(windows.map(packs => correctionOf(network, packs)))
    if (corrections.every(({ trueAep }) => trueAep === zeroHash))
      throw inputError(
        'no-loss',
        'no false evidence of this policy is proved, or no ruling has upheld the true evidence yet: see `nexus operator accuse`',
        { policyId },
      )
    const isCover = book !== network.manifest.policyBook
    const histories = isCover ? windows.map(packs => packs.map(({ aepId, listedAt }) => ({ aepId, listedAt }))) : []
    return planned('Report what false evidence cost', [['policy', `${policyId}`]], {
      ...{ contract: 'OperatorBonds', function: 'reportLoss' },
      args: [book, policyId, corrections, histories],
    })
  }
  const [pot, block] = await reading(() =>
    Promise.all([client.readContract({ ...bonds, functionName: 'potOf', args: [loss.potId] }), client.getBlock()]),
  )
  const closesAt = formatUtcSeconds(pot.closesAt)
  if (Number(block.timestamp) < pot.closesAt)
    throw tryAgainError('not-divided', `the loss is reported: run this again from ${closesAt} on to have it paid`, {
      ...{ policyId, closesAt, lossAssets: loss.assets },
    })
  const divide: RecordCall = { contract: 'OperatorBonds', function: 'divide', args: [loss.potId] }
  const pay: RecordCall = { contract: 'OperatorBonds', function: 'compensate', args: [book, policyId] }
  const found = [
    ['policy', `${policyId}`],
    ['loss', amountText(loss.assets, asset)],
  ] as const
  return planned('Pay what false evidence cost', found, ...(pot.isDivided ? [pay] : [divide, pay]))
}

/** The book of a policy, and the packs of each of its windows. */
async function evidenceOf(network: Network, policyId: bigint): Promise<{ book: Address; windows: AnchoredPack[][] }> {
  const sold = await findSold(network, policyId)
  if (!sold) throw inputError('no-such-policy', `policy ${policyId} does not exist: check its ID`, { policyId })
  return { book: sold.book, windows: await Promise.all(sold.parts.map(({ terms }) => readHistory(network, terms))) }
}

/** The false and the true pack of a window, if both are known. */
async function correctionOf(
  network: Network,
  packs: readonly AnchoredPack[],
): Promise<{ falseAep: Hex; trueAep: Hex }> {
  const bonds = bondsOf(network)
  const trueAep = packs.findLast(({ flags, state }) => (flags & UPHELD) !== 0 && state !== 'void')?.aepId
  const offences = await reading(() =>
    Promise.all(
      packs.map(({ aepId }) => network.client.readContract({ ...bonds, functionName: 'offenceOf', args: [aepId] })),
    ),
  )
  const falseAep = packs.find((_, n) => offences[n]?.isAnchored)?.aepId
  return trueAep && falseAep ? { falseAep, trueAep } : { falseAep: zeroHash, trueAep: zeroHash }
}
