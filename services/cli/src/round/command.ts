import type { Command } from 'commander'
import { collusion, match } from '../fund/calculators.ts'
import { build, group } from '../shared/define.ts'
import { give, refund, relay, signBallotCommand, voidBallots, withdraw } from './donations.ts'
import { cancel, endHold, hold, open } from './factory.ts'
import { gate } from './gate.ts'
import { attest, register, revoke, strike } from './identity.ts'
import { index } from './indexing.ts'
import { remove, review } from './lists.ts'
import { fund, leftover, push, refundPool } from './matching.ts'
import { collect, forfeit, owed } from './payouts.ts'
import { pictures } from './pictures.ts'
import { returnTransfer } from './plain-transfers.ts'
import {
  accept,
  acceptRecipient,
  apply,
  disqualify,
  leave,
  proposeRecipient,
  reject,
  rejectRecipient,
  release,
} from './projects.ts'
import { progress, report } from './report.ts'
import { list, person, show } from './show.ts'
import { adopt, check, lapse, post, teller, voidPostCommand } from './teller.ts'

export function command(): Command {
  return build(
    'round',
    group('Run a quadratic funding round: open it, apply, donate, match and pay out', {
      list,
      show,
      report,
      match,
      collusion,
      person,
      gate,
      attest,
      index,
      revoke,
      teller,
      open,
      apply,
      accept,
      pictures,
      reject,
      review,
      disqualify,
      leave,
      'propose-recipient': proposeRecipient,
      'reject-recipient': rejectRecipient,
      'accept-recipient': acceptRecipient,
      fund,
      register,
      give,
      withdraw,
      'sign-ballot': signBallotCommand,
      relay,
      void: voidBallots,
      remove,
      strike,
      refund,
      post,
      check,
      'void-post': voidPostCommand,
      push,
      collect,
      progress,
      release,
      forfeit,
      leftover,
      owed,
      return: returnTransfer,
      cancel,
      'refund-pool': refundPool,
      hold,
      'end-hold': endHold,
      adopt,
      lapse,
    }),
  )
}
