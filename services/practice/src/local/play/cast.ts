import { keccak256, stringToHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { type Account, accounts } from '../accounts.ts'
import type { Role } from './protocol.ts'

function accountOf(name: string): Account {
  const privateKey = keccak256(stringToHex(`nexus demo ${name}`))
  return { address: privateKeyToAddress(privateKey), privateKey }
}

const [, , farmersUnion] = accounts.seats
if (!farmersUnion) throw new Error("the farmers' union has no seat")

/** The accounts that a visitor plays. Everybody can derive their keys. */
export const players: Readonly<Record<Role, Account>> = {
  farmer: accountOf('farmer'),
  insurer: accountOf('insurer'),
  investor: accountOf('investor'),
  seat: farmersUnion,
  resident: accountOf('resident'),
}

/** The people whom the demo plays, by their names in `commands.log`. */
export const extras = {
  COOPERATIVE: accountOf('cooperative'),
  NEIGHBOUR: accountOf('neighbour'),
  TANKS: accountOf('tanks'),
  SEED_BANK: accountOf('seed bank'),
}

export const playNames: Readonly<Record<string, string>> = {
  [players.farmer.address]: 'Demo Farmer',
  [players.insurer.address]: 'Demo Insurer',
  [players.investor.address]: 'Demo Investor',
  [players.resident.address]: 'Demo Resident',
  [extras.COOPERATIVE.address]: 'Example Cooperative',
}
