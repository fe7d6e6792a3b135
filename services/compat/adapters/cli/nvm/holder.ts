import type { BallotSigner } from '@nexus/governance/ballot-file'
import { requireHolder as checkHolder, signForSeat } from '@nexus/governance/nvm/holder'
import type { SeatView } from '@nexus/governance/seats'
import type { Command } from 'commander'
import type { Address, Hex } from 'viem'
import { type HolderOptions, holderOptions, holderUnlessOwner } from '../../../../cli/src/nvm/holder.ts'
import { hints } from '../../../../cli/src/nvm/settings.ts'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { addHint, withHints } from '../../../../cli/src/shared/hints.ts'

export type { SeatHolder as Holder } from '@nexus/governance/nvm/holder'
export { type HolderOptions, holderOf } from '../../../../cli/src/nvm/holder.ts'

export const withHolder = (command: Command): Command => addOptions(command, holderOptions)

export function requireHolder(seat: SeatView, by: BallotSigner, where = ''): void {
  try {
    checkHolder(seat, by, where)
  } catch (error) {
    throw addHint(hints, error)
  }
}

export const seatSignature = (account: Address, seat: SeatView, options: HolderOptions, digest: Hex): Promise<Hex> =>
  withHints(hints, async () => signForSeat(seat, await holderUnlessOwner(account, seat, options), digest))
