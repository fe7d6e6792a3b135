import { amountText } from '@nexus/cover/onchain/asset'
import { listHeldBonds } from '@nexus/cover/onchain/operator-bonds/held'
import { readBondRelease, readUnusedRelease } from '@nexus/cover/onchain/operator-bonds/release'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { flag, optional } from '../../shared/fields.ts'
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
    unannounced: {
      ...flag('Take back a bond for a committee that was never announced (default, if the operator has no other)'),
      conflicts: 'committee',
    },
  },
  async plan(input, deps) {
    const operator = input.operator ?? deps.account.address
    const held = input.committee === undefined ? await listHeldBonds(deps.network, 'operator', operator) : []
    const unused = held.filter(({ isSeated }) => !isSeated)
    const isUnused = input.unannounced || (unused.length > 0 && unused.length === held.length)
    const release = isUnused
      ? await readUnusedRelease(deps.network, unused, deps.account.address)
      : await readBondRelease(deps.network, operator, input.committee)
    const other =
      !isUnused && unused.length > 0 ? 'for its bond for a committee that was never announced, add --unannounced' : null
    const also = other ? `; ${other}` : ''
    if (release.kind === 'not-posted') {
      const { state } = release
      const message =
        state === 'none'
          ? `${operator} has no bond ${isUnused ? 'for a committee that was never announced: check --operator' : 'in this committee: check --operator and --committee'}`
          : `the bond of ${operator} was ${state} already`
      throw inputError('no-bond', `${message}${also}`, { operator, state })
    }
    const freeAt = formatUtcSeconds(release.freeAt)
    if (release.kind === 'wait') {
      const why = release.keptBecause ? `. It is kept longer because ${release.keptBecause}` : ''
      throw tryAgainError('not-free', `the bond is free from ${freeAt} on: run this again then${why}${also}`, {
        freeAt,
      })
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
        ...(other ? [['note', other] as const] : []),
      ],
    }
  },
})
