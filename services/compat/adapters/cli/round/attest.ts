import type { ColumnNames } from '@nexus/funding/residents'
import { attest as attestCommand, revoke as revokeCommand } from '../../../../cli/src/round/identity.ts'
import type { TransactOptions } from '../../../../cli/src/shared/transact.ts'
import { invoke } from '../invoke.ts'

export const attest = (
  gate: string,
  account: string | undefined,
  options: TransactOptions & ColumnNames & { person?: string; list?: string; score?: string },
): Promise<void> => invoke(attestCommand, [gate, account], options)

export const revoke = (gate: string, attestation: string, options: TransactOptions): Promise<void> =>
  invoke(revokeCommand, [gate, attestation], options)
