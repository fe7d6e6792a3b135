import { eventsAndErrorsAbi, governanceOf } from '@nexus/governance/contracts'
import { asVerdict } from '../../../../cli/src/shared/refusal.ts'
import { acting } from '../shared/act.ts'

export const { act, actAsAnyone } = acting({ abi: eventsAndErrorsAbi, requires: governanceOf, verdict: asVerdict })
