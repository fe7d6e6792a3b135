import { amountText } from '@nexus/cover/onchain/asset'
import { readBondRelease } from '@nexus/cover/onchain/operator-bonds/release'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { optional } from '../../shared/fields.ts'
import { transaction } from '../../shared/transaction.ts'
import { parseWholeNumber } from '../options.ts'
import { operatorField } from './post.ts'

export const leave = transaction({
  description:
    'Take the bond of an operator back. If its committee has not ended, this gives notice first. Run the command again when the bond is free.',
  example: '',
  options: {
    operator: operatorField,
    committee: optional(
      'version',
      'Version of the committee (default: the one in force, or else the oldest that has your bond)',
      parseWholeNumber,
    ),
  },
  async plan(input, deps) {
    const operator = input.operator ?? deps.account.address
    const release = await readBondRelease(deps.network, operator, input.committee)
    if (release.kind === 'not-posted') {
      const { state } = release
      const message =
        state === 'none'
          ? `${operator} has no bond in this committee: check --operator and --committee`
          : `the bond of ${operator} was ${state} already`
      throw inputError('no-bond', message, { operator, state })
    }
    const freeAt = formatUtcSeconds(release.freeAt)
    if (release.kind === 'wait') {
      const why = release.keptBecause ? `. It is kept longer because ${release.keptBecause}` : ''
      throw tryAgainError('not-free', `the bond is free from ${freeAt} on: run this again then${why}`, { freeAt })
    }
    const { committeeId, terms } = release
    const isFree = release.kind === 'withdraw'
    const earlier = ', or earlier if a new committee takes over before. The operator stays liable until then'
    return {
      title: isFree ? 'Take the bond back' : 'Give notice for the bond',
      calls: [
        { contract: 'OperatorBonds', function: isFree ? 'withdraw' : 'giveNotice', args: [committeeId, operator] },
      ],
      effects: { operator, bondAssets: `${terms.bondAssets}`, freeAt },
      rows: [
        ['operator', operator],
        ['bond', amountText(terms.bondAssets, terms.asset)],
        [
          'free',
          isFree ? `now; it goes to ${release.payer}` : `from ${freeAt} on${release.canEndEarlier ? earlier : ''}`,
        ],
      ],
    }
  },
})
