import { planEnd } from '../../../../cli/src/agent/end.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { act } from './shared.ts'

export const end = (file: string, options: WriteOptions): Promise<void> => act(options, deps => planEnd(deps, file))
