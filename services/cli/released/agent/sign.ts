import { planSign } from '../../src/agent/sign.ts'
import type { WriteOptions } from '../../src/shared/transact.ts'
import { act } from './shared.ts'

export const sign = (file: string, options: WriteOptions & { fund?: string }): Promise<void> =>
  act(options, deps => planSign(deps, file, options.fund))
