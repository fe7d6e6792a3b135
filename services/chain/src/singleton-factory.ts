import type { Address } from 'viem'

/** Safe's deployer of everything at the same address on every chain. */
export const SINGLETON_FACTORY: Address = '0x914d7Fec6aaC8cd542e72Bca78B30650d45643d7'
