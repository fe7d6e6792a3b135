import type { Command } from 'commander'
import { watch } from '../../../../cli/src/nvm/watch.ts'

export const watchCommand = (nvm: Command): void => {
  nvm.addCommand(watch(['nvm', 'watch']))
}
