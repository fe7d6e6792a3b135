import type { Command } from 'commander'
import { list } from '../../../../cli/src/legacy/policy/list.ts'

export function listCommand(policy: Command): void {
  policy.addCommand(list(['policy', 'list']))
}
