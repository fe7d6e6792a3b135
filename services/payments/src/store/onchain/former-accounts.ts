/**
 * A bridge whose key was replaced keeps its book, database and journal. It has the committee confirm what it paid under a former account,
 * and begins no further payment there: a thief could take those tokens.
 */
import { inputError } from '@nexus/kit/errors'
import { getAddress, type Hex } from 'viem'

interface Accounts {
  formerAccounts?: readonly Hex[] | undefined
}

export const isFormerAccount = ({ formerAccounts = [] }: Accounts, account: string): boolean =>
  formerAccounts.some(one => one.toLowerCase() === account.toLowerCase())

/** The address that names the bridge's stores. @throws NexusError `bad-config` */
export function requireFirstAccount(config: Accounts, account: Hex): Hex {
  if (isFormerAccount(config, account))
    throw inputError(
      'bad-config',
      `the bridge has the key of ${account}, which is one of its "formerAccounts": give it the new key`,
    )
  const [first] = config.formerAccounts ?? []
  return first ? getAddress(first) : account
}
