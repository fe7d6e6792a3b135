import type { Command } from 'commander'
import { earlierPoolCommands } from '../../../../cli/src/legacy/pool/commands.ts'

export const holders = (): Command => earlierPoolCommands.holders(['pool', 'holders'])
