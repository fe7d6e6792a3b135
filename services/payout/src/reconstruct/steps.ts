import { readDocument } from '@nexus/evidence/aep/pack'
import { amount, committee, feed, formula, terms, transfer } from './chain-steps.ts'
import { createPackSteps } from './pack-steps.ts'
import { signatures } from './signatures.ts'
import { stationsOf } from './stations.ts'

const { root, inputs, index } = createPackSteps({ readDocument, compareStations: stationsOf })

/** In the order in which they are reported. */
export const steps = { terms, feed, root, inputs, index, signatures, committee, formula, amount, transfer } as const
export type StepName = keyof typeof steps

/** Those that are about a pack alone, whichever book paid on it. */
export const evidenceSteps = { feed, root, inputs, index, signatures, committee } as const
