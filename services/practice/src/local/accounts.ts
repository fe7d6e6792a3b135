import { toHex } from 'viem'
import { mnemonicToAccount, privateKeyToAddress } from 'viem/accounts'

export interface Account {
  address: `0x${string}`
  privateKey: `0x${string}`
}

/** The mnemonic every local node unlocks. Everybody knows it: whatever it owns anywhere else is lost. */
const MNEMONIC = 'test test test test test test test test test test test junk'
const parent = mnemonicToAccount(MNEMONIC, { path: "m/44'/60'/0'/0" }).getHdKey()

function account(index: number): Account {
  const { privateKey: key } = parent.deriveChild(index)
  if (!key) throw new Error('a public key was derived')
  const privateKey = toHex(key)
  return { address: privateKeyToAddress(privateKey), privateKey }
}

/** Who is who on the local chain. */
export const accounts = {
  deployer: account(0),
  governor: account(1),
  underwriter: account(2),
  depositors: [account(3), account(4)],
  holders: [account(5), account(6), account(7), account(8)],
  sponsor: account(9),
  keeper: account(10),
  /** Of the six institutions, in the order of their seats: they sign, and whoever wants to carries it. */
  seats: [20, 21, 22, 23, 24, 25].map(account),
  attester: account(26),
  /** Looks at what projects apply with, and issues credentials. */
  reviewer: account(27),
  projects: [28, 29, 30].map(account),
  people: [31, 32, 33, 34, 35, 36].map(account),
  /** The last of the people once more, and nobody. */
  pretenders: [account(37), account(38)],
  arbiters: [39, 40, 41, 42, 43].map(account),
  /** An appeal needs five arbiters who were not on the first panel. */
  moreArbiters: [46, 47, 48].map(account),
  /** May open funding rounds. */
  city: account(44),
  /** Sells the rail a river gauge. */
  supplier: account(45),
  /** Of a relief programme: one signs payments, the other approves them. */
  officer: account(50),
  manager: account(51),
  /** Pay people by bank and by phone. */
  providers: { bank: account(52), phones: account(53) },
  /** Pays the gas of people who sign with a passkey. */
  gasPayer: account(60),
  /** In ascending order of address, as a committee lists them. */
  operators: [11, 12, 13, 14, 15, 16, 17].map(account).sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1)),
} as const

export const allArbiters: readonly Account[] = [...accounts.arbiters, ...accounts.moreArbiters]
