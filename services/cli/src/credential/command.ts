import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { issue } from './issue.ts'
import { issuer } from './issuer.ts'
import { revoke } from './revoke.ts'
import { show } from './show.ts'

export function command(): Command {
  return build(
    'credential',
    group('Issue and revoke the credentials that arbiters and others need, and appoint their issuers', {
      show,
      issue,
      revoke,
      issuer,
    }),
  )
}
