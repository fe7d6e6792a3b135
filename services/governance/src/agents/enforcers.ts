import type { Address } from 'viem'

/** Of the Delegation Framework. Addresses follow from the code, so they are the same on every chain: `framework.ts` deploys it there. */
export const manager: Address = '0x68CF9BfE040C717C584F6e55A1D702D638CD6Cd6'

/** Contracts that check the conditions of a mandate. */
export const enforcerAt = {
  AllowedCalldataEnforcer: '0x9ef7020c6B716281A033a1E38f167f7303BaFbC0',
  AllowedTargetsEnforcer: '0x32D20A9802e17D3A76bb39e36f383dEA43fB4a6A',
  ERC20BalanceChangeEnforcer: '0x467eB5C224264Dcfd278C66FedE6c47F4A145736',
  LimitedCallsEnforcer: '0x892001369745698D634e148Ab26d22E7e3aD86A2',
  NonceEnforcer: '0xd15357E3C2Be6dE0bF1DF1352Af45BebD4638e45',
  RedeemerEnforcer: '0x0b33da55Ac2396BCbfB4995738606Ae2e3Ed84D9',
  TimestampEnforcer: '0x245c4f56182A6228FD4734C38226725BeA2f9860',
  ValueLteEnforcer: '0x2717e6b6C8E39B827a9D5DcE0EA1DD4A8787Ab0a',
} as const satisfies Readonly<Record<string, Address>>
export type Enforcer = keyof typeof enforcerAt
export const enforcers = Object.keys(enforcerAt) as readonly Enforcer[]
