import { eventsAndErrorsAbi, governanceOf } from '@nexus/governance/contracts'
import { acting } from '../shared/act.ts'
import { asVerdict } from '../shared/refusal.ts'

export const { act, actAsAnyone } = acting({ abi: eventsAndErrorsAbi, requires: governanceOf, verdict: asVerdict })
