import { eventsAndErrorsAbi, governanceOf } from '@nexus/governance/contracts'
import { acting } from '../../src/shared/act.ts'
import { asVerdict } from '../../src/shared/refusal.ts'

export const { act, actAsAnyone } = acting({ abi: eventsAndErrorsAbi, requires: governanceOf, verdict: asVerdict })
