import type { Hex } from '@nexus/kit/canonical'

/** The measured test of a sensor, as the register records it. */
export interface Check {
  site: Hex
  metric: number
  checker: Hex
  /** Unix seconds. */
  testedAt: number
  expected: bigint
  measured: bigint
  tolerance: bigint
  details: Hex
}

/** As in the contract: a test passes if the error is within the tolerance. */
export const isPassed = ({ expected, measured, tolerance }: Check): boolean =>
  (measured < expected ? expected - measured : measured - expected) <= tolerance

const types = {
  Check: [
    { name: 'site', type: 'bytes32' },
    { name: 'metric', type: 'uint8' },
    { name: 'checker', type: 'address' },
    { name: 'testedAt', type: 'uint40' },
    { name: 'expected', type: 'int64' },
    { name: 'measured', type: 'int64' },
    { name: 'tolerance', type: 'uint64' },
    { name: 'details', type: 'bytes32' },
  ],
} as const

/** The data that the witness signs (EIP-712). */
export const checkTypedData = (chainId: number, register: Hex, message: Check) =>
  ({
    domain: { name: 'Nexus Devices', version: '1', chainId, verifyingContract: register },
    types,
    primaryType: 'Check',
    message,
  }) as const
