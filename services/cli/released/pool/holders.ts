import type { Command } from 'commander'
import { earlierPoolCommands } from '../../src/legacy/pool/commands.ts'

export const holders = (): Command => earlierPoolCommands.holders(['pool', 'holders'])
