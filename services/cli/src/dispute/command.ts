import { isFinal } from '@nexus/chain/states'
import { readObjection } from '@nexus/governance/disputes/history'
import { readSignedPayout } from '@nexus/governance/disputes/payouts'
import { findSlashing, findSlashingReport } from '@nexus/governance/disputes/report'
import { findHearingQuote } from '@nexus/governance/disputes/ruling'
import { viewDispute } from '@nexus/governance/disputes/view'
import { messageText } from '@nexus/kit/message'
import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { hearingSteps } from './hearing.ts'
import { hold, open } from './open.ts'
import { disputedPackArgument, EXAMPLE_PACK } from './options.ts'
import { rule } from './rule.ts'
import { settle } from './settle.ts'
import { slashedRows, slashingRows } from './slashing-text.ts'
import { withSubject } from './subject.ts'
import { disputeRows, hearableRows, objectionRows, payoutRows } from './words.ts'

const show = query({
  description:
    'Show what an evidence pack says, whether it can be disputed, until when, what that costs, and its hearing',
  example: EXAMPLE_PACK,
  args: disputedPackArgument,
  async read({ aepId }, network) {
    const dispute = await viewDispute(network, aepId)
    const quote = isFinal(dispute.state) ? await findHearingQuote(network, aepId) : null
    const objection = dispute.wasDisputed ? await readObjection(network, aepId) : undefined
    const payout = dispute.state === 'disputed' ? await readSignedPayout(network, aepId) : undefined
    const slashing = await findSlashing(network, dispute)
    const slashed = await findSlashingReport(network, aepId)
    return {
      ...(await withSubject(network, dispute)),
      ...(payout && { payout: messageText(payout) }),
      ...(slashing && { slashing }),
      ...(slashed && { slashed }),
      ...(objection && { untrustedObjection: objection }),
      ...(quote && { hearable: { until: quote.possibleUntil } }),
    }
  },
  text: dispute =>
    rows(`Evidence pack ${dispute.aepId}`, [
      ...disputeRows(dispute),
      ...payoutRows(dispute),
      ...slashingRows(dispute),
      ...slashedRows(dispute),
      ...objectionRows(dispute),
      ...hearableRows(dispute),
    ]),
})

export const command = (): Command =>
  build(
    'dispute',
    group(
      'Dispute false evidence before it is final. Payouts wait for a ruling, or until the time for one is over, unless their pool pays during disputes.',
      { show, open, hold, settle, rule, ...hearingSteps },
    ),
  )
