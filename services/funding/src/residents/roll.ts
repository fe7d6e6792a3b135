/** The register as the clerk sees it: her secret tells which person each entry is. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isHash, keccak256, zeroAddress } from 'viem'
import { deriveLetterSecret, formatCode, letterKeyOf } from './code.ts'
import { type Register, readRegister, registerAt, registerCall } from './register.ts'

/** About 8 million gas for one request. */
const PAGE = 500

export interface RollEntry {
  id: number
  account: Address | null
  replacements: number
  isLetterUsed: boolean
  hasLeft: boolean
}

export interface Roll {
  register: Register
  secret: Hex
  /** By the key of the first letter, which serves as the person's pseudonym. */
  entries: ReadonlyMap<Address, RollEntry>
}

/** @throws NexusError `no-such-register`, `wrong-secret` */
export async function readRoll(network: Readable, address: Address, secret: Hex): Promise<Roll> {
  const register = await readRegister(network, address)
  const { client } = network
  return withChainErrors(async () => {
    const secretHash = await client.readContract({ ...registerAt(address), functionName: 'secretHash' })
    if (!isHash(secret) || keccak256(secret) !== secretHash)
      throw inputError('wrong-secret', `register ${address} was opened with another secret: use that one`)
    const entries = new Map<Address, RollEntry>()
    const { enrolled } = register.counts
    for (let firstId = 1; firstId <= enrolled; firstId += PAGE) {
      const [residents, firstKeys] = await client.readContract({
        ...registerAt(address),
        functionName: 'residentsFrom',
        args: [firstId, Math.min(PAGE, enrolled + 1 - firstId)],
      })
      for (const [n, { account, letterKey, ...state }] of residents.entries())
        entries.set(firstKeys[n] ?? letterKey, {
          id: firstId + n,
          account: account === zeroAddress ? null : account,
          ...state,
        })
    }
    return { register, secret, entries }
  })
}

export const keyOf = ({ register, secret }: Roll, person: string, replacements = 0): Address =>
  letterKeyOf(register.address, deriveLetterSecret(secret, register.address, person, replacements))

/** @throws NexusError `not-resident` */
export function requireEntry(roll: Roll, person: string): RollEntry {
  const entry = roll.entries.get(keyOf(roll, person))
  if (entry && !entry.hasLeft) return entry
  throw inputError('not-resident', `person ${person} is not in the register: load the list first`, { person })
}

export const codeOf = ({ register, secret }: Roll, person: string, { id, replacements }: RollEntry): string =>
  formatCode({ id, secret: deriveLetterSecret(secret, register.address, person, replacements) })

/** A repetition must not void a letter that is in the post. So an unused replacement stays, unless `again` is set. */
export function planReplacement(roll: Roll, person: string, again = false) {
  const { id, account, replacements, isLetterUsed } = requireEntry(roll, person)
  const isWaiting = replacements > 0 && !isLetterUsed && !again
  const args = [id, replacements + 1, keyOf(roll, person, replacements + 1)] as const
  return { id, account, calls: isWaiting ? [] : [registerCall(roll.register.address, 'replaceLetter', args)] }
}

/** The accounts that have used a resident's letters, by her ID. Each may hold her cover. */
export async function readLetterUsers({ client, manifest }: Readable, register: Address) {
  const filter = { ...registerAt(register), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const users = new Map<number, Set<Address>>()
  for (const { args } of await withChainErrors(() => readEvents(client, { ...filter, eventName: 'LetterUsed' })))
    users.set(args.id, (users.get(args.id) ?? new Set<Address>()).add(args.account))
  return users
}
