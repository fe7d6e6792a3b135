import { planSign } from '../../../../cli/src/agent/sign.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'
import { act } from './shared.ts'

export const sign = (file: string, options: WriteOptions & { fund?: string }): Promise<void> =>
  act(options, deps => planSign(deps, file, options.fund))
