import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { viewDispute } from '@nexus/governance/disputes/view'
import { Command } from 'commander'
import { acting, type WriteOptions, withWrite } from '../shared/act.ts'
import {
  act as actByRole,
  type ReasonOptions,
  type WriteOptions as RoleOptions,
  reasonHashOf,
  withReason,
  withRole,
} from '../shared/act-by-role.ts'
import { sending, withExample } from '../shared/example.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAepId } from '../shared/suite.ts'
import { hearingCommands } from './hearing.ts'
import { planHold, planOpen } from './open.ts'
import { planRuling } from './rule.ts'
import { planSettle } from './settle.ts'
import { disputeRows } from './words.ts'

const PACK = 'ID of the evidence pack'
const AEP = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

const { actAsAnyone } = acting({ abi: eventsAndErrorsAbi, verdict: asVerdict })

export function command(): Command {
  const dispute = new Command('dispute').description(
    'Dispute false evidence before it is final. Payouts wait for a ruling, or until the time for one is over, unless bonds cover them.',
  )
  withExample(withLook(dispute.command('show')), `dispute show ${AEP}`)
    .description('Show what an evidence pack says, whether it can be disputed, until when, and what that costs')
    .argument('<aep-id>', PACK)
    .action(show)
  withExample(
    withReason(withWrite(dispute.command('open'))),
    `dispute open ${AEP} --reason "The station reported 64 mm, not 0" ${sending}`,
  )
    .description(
      'Dispute evidence. Anyone can do this for a bond. You get the bond back if the evidence is ruled void, and lose it otherwise.',
    )
    .argument('<aep-id>', PACK)
    .action(async (text: string, options: ReasonOptions & WriteOptions) => {
      const [aepId, reasonHash] = [parseAepId(text), await reasonHashOf(options)]
      await actAsAnyone(options, deps => planOpen(deps, aepId, reasonHash))
    })
  withExample(
    withReason(withWrite(dispute.command('hold'))),
    `dispute hold ${AEP} --reason "My own computation gives 64 mm" ${sending}`,
  )
    .description(
      'Make the dispute of somebody else last 14 days longer, so that there is time for a ruling. Operators pay nothing. Anybody else pays a larger bond, and gets it back if the evidence is ruled void.',
    )
    .argument('<aep-id>', PACK)
    .action(async (text: string, options: ReasonOptions & WriteOptions) => {
      const [aepId, reasonHash] = [parseAepId(text), await reasonHashOf(options)]
      await actAsAnyone(options, deps => planHold(deps, aepId, reasonHash))
    })
  withExample(withWrite(dispute.command('settle')), `dispute settle ${AEP} ${sending}`)
    .description(
      'Pay out the bond of a dispute that has ended, and its reward once the operators who signed have lost their bonds. Anyone can do this.',
    )
    .argument('<aep-id>', PACK)
    .action((text: string, options: WriteOptions) => actAsAnyone(options, deps => planSettle(deps, parseAepId(text))))
  withExample(
    withReason(withRole(dispute.command('rule'))),
    `dispute rule ${AEP} --void --reason "Two other stations agree with the complaint" --as-calls --rpc $RPC_URL`,
  )
    .description(
      'Decide a dispute, as the institutions. They can void one report for each window of a feed; a panel decides on what operators sign again.',
    )
    .argument('<aep-id>', PACK)
    .option('--void', 'the evidence is false: it never pays')
    .option('--uphold', 'the evidence is right: it pays from now on')
    .action(async (text: string, options: ReasonOptions & RoleOptions & { void?: true; uphold?: true }) => {
      const [aepId, reasonHash] = [parseAepId(text), await reasonHashOf(options)]
      await actByRole(options, network => planRuling(network, aepId, reasonHash, options), { restricted: true })
    })
  hearingCommands(dispute)
  return dispute
}

async function show(text: string, options: LookOptions): Promise<void> {
  const aepId = parseAepId(text)
  const found = await look(options, network => viewDispute(network, aepId))
  emit(options.json === true, found, () => rows(`Evidence pack ${aepId}`, disputeRows(found)))
}
