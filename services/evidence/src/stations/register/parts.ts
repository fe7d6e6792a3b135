/** As in the contract. */
export const Part = { logger: 0, sensor: 1, calibration: 2 } as const
