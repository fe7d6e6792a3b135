import { governanceOf } from '@nexus/governance/contracts'
import type { TransactSettings } from '../shared/transact.ts'

export const bySeat = { requires: governanceOf, exportable: true } satisfies TransactSettings
export const byAnyone = { ...bySeat, sender: 'anyone' } satisfies TransactSettings
