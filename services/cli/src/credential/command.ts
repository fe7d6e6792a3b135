import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { issue } from './issue.ts'
import { issuer } from './issuer.ts'
import { revoke } from './revoke.ts'
import { show } from './show.ts'
import { record, verify } from './verify.ts'

export function command(): Command {
  return build(
    'credential',
    group('Issue, verify and revoke the credentials that arbiters and others need, and appoint their issuers', {
      show,
      issue,
      verify,
      revoke,
      record,
      issuer,
    }),
  )
}
