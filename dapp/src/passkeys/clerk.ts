import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { storage } from '../ui/storage.ts'

const nameOf = (account: Address) => `nexus.register.${account}`

/** Nothing on chain lists a register before its first round. */
export function rememberRegister(account: Address, register: Address): void {
  storage.set(nameOf(account), register)
}

/** Whether `person` keeps a register in which `account` is a resident. */
export async function isClerkOf(suite: Suite, account: Address, person: Address): Promise<boolean> {
  const { listClerks } = await import('@nexus/funding/residents/register')
  const remembered = storage.get(nameOf(account)) as Address | null // only this module writes it
  return (await listClerks(suite, account, remembered ? [remembered] : [])).includes(person)
}
