import {
  give as giveCommand,
  relay as relayCommand,
  signBallotCommand,
  withdraw as withdrawCommand,
} from '../../../../cli/src/round/donations.ts'
import type { NetworkOptions } from '../../../../cli/src/shared/network.ts'
import type { SignerOptions } from '../../../../cli/src/shared/signer.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

type GiftOptions = { attestation?: string; token?: string }

export const give = (round: string, gifts: readonly string[], options: TransactOptions & GiftOptions): Promise<void> =>
  invoke(giveCommand, [round, ...gifts], options)

export const withdraw = (round: string, projects: readonly string[], options: TransactOptions): Promise<void> =>
  invoke(withdrawCommand, [round, ...projects], options)

export const sign = (
  round: string,
  gifts: readonly string[],
  options: NetworkOptions &
    SignerOptions &
    GiftOptions & { out: string; deadline: string; payer?: string; nonce?: string; json?: true },
): Promise<void> => invoke(signBallotCommand, [round, ...gifts], options)

export const relay = (file: string, options: TransactOptions): Promise<void> => invoke(relayCommand, [file], options)
